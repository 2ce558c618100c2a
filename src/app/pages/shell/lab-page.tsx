/** The page around a run. It chooses between the full page, presentation mode (the *stage*) and an embed. */
import { useEffect, useState, type ReactElement } from 'react';
import { TipProvider } from '../../../ui/tip-provider';
import { Dialogs } from '../../features/commands/dialog-host';
import { ErrorGuard } from '../../state/loading/guard';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useLab } from '../../state/run/store';
import { displayModeOf } from '../../state/address';
import { ArrivalLine, MomentBar } from '../../features/share/moment-bar';
import type { Entry } from '../../features/share/open';
import { labTitle } from '../../features/share/title';
import { useArrival } from '../../features/share/use-arrival';
import { leaveStage, useOnStage } from '../../state/stage';
import { Failure } from './failure';
import { LiveRegion } from './live-region';
import { Phone } from './phone';
import { RunLines } from './run-lines';
import { showPanel, WIDE_SCREEN } from '../../state/sheet';
import styles from './shell.module.css';
import { TopBar, type OwnBar } from './top-bar';
import { useMedia } from '../../../ui/use-media';
import { Workbench } from './workbench';

/** Video export also renders the lab in an iframe, which is marked with `data-film`. */
const Embed = lazyComponent<{ options: readonly string[] }>('The lab', async () =>
  window.frameElement?.hasAttribute('data-film')
    ? (await import('../../features/film/set')).FilmSet
    : (await import('../embed/embed')).Embed,
);
const Stage = lazyComponent('The stage', async () => (await import('../stage/stage')).Stage);

interface LabPageProps extends Pick<RunPageProps, 'labId' | 'title' | 'line'> {
  own?: OwnBar & { load: () => Promise<Entry> };
}

/** Loads a lab from the URL and shows it: as a full page, in presentation mode, or as an embed. */
export function LabPage(props: LabPageProps) {
  const [[form]] = useState(() => displayModeOf(location.hash));
  const problem = useArrival(props.labId, form !== 'embed', props.own?.load);
  return <RunPage {...props} problem={problem} />;
}

interface RunPageProps {
  labId: string;
  own?: OwnBar;
  /** An outage passes its own title, and a banner for below the top bar. */
  title?: string;
  line?: ReactElement;
  problem?: string | null;
  /** `drop` replaces the default file drop target, and `children` replaces everything below the top bar. */
  drop?: ReactElement;
  children?: ReactElement;
}

/** The page layout around a run. The caller is responsible for opening the run. */
export function RunPage({ labId, own, title: brought, line, problem, drop, children }: RunPageProps) {
  const [[form, ...options]] = useState(() => displayModeOf(location.hash));
  const failure = useLab((state) => problem ?? state.failure);
  const isOnStage = useOnStage(({ isOn }) => isOn) && failure === null;
  const wide = useMedia(WIDE_SCREEN);
  const title = own ? null : (brought ?? labTitle(labId));
  useEffect(() => {
    if (title !== null) document.title = `${title} · Faultline`;
  }, [title]);
  useEffect(() => {
    if (form === 'stage') useOnStage.setState({ isOn: true });
    if (form === 'interview') showPanel('interview');
    return leaveStage;
  }, [form]);
  if (form === 'embed') {
    return (
      <TipProvider>{failure === null ? <Embed options={options} /> : <Failure text={failure} />}</TipProvider>
    );
  }
  return (
    <TipProvider>
      <div className={styles.page}>
        {isOnStage ? (
          <Stage />
        ) : (
          <>
            <div>
              <ErrorGuard what="The bar at the top">
                <TopBar labId={labId} title={title ?? ''} own={own} />
                {line}
                {own && <ArrivalLine />}
                <RunLines />
                <MomentBar />
              </ErrorGuard>
            </div>
            <ErrorGuard what="The lab">
              {children ?? (failure !== null ? <Failure text={failure} /> : wide ? <Workbench /> : <Phone />)}
            </ErrorGuard>
          </>
        )}
        <ErrorGuard what="The dialog">
          <LiveRegion />
          <Dialogs drop={drop} />
        </ErrorGuard>
      </div>
    </TipProvider>
  );
}
