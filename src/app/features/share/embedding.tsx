/** *Embed*: the dialog that generates the HTML for embedding a lab in another page. */
import { useEffect, useId, useState } from 'react';
import { guideIds } from '../../../labs/guides';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { Dialog } from '../../../ui/dialog';
import { Switch } from '../../../ui/switch';
import { closeDialogs } from '../../state/dialogs';
import { LOCAL_HOSTS } from '../../state/offline';
import { variantLessonFor } from '../../state/lesson/store';
import { systemLink } from './system-link';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { isRegularLab, labTitle } from './title';
import { isToolOpen } from '../../state/sheet';
import { CopyField } from './copy-field';
import { useShare, type SharedMoment } from '../../state/share';
import { currentVariant } from '../../state/lesson/variant';
import { withDisplayMode } from '../../state/address';
import { asCompareAddress, compareSegmentsOf, isCompareAddress } from '../../state/compare-tab';
import { frameCode, linkCode } from './embed-code';
import { useTypedText } from '../../state/storage/typed';
import styles from './embedding.module.css';
import { embedActions, FIRST_FAULT_ACTION } from './embed-actions';

/** The value of the menu option for an action that the user types. */
const CUSTOM_ACTION = '';

export function EmbedDialog() {
  const shared = useShare((state) => state.shared);
  return (
    <Dialog title="Embed" isGrowing onClose={closeDialogs}>
      {shared && <Embedding {...shared} />}
    </Dialog>
  );
}

function Embedding({ link, moment }: SharedMoment) {
  const title = labTitle(moment.lab, moment.scenario);
  const labId = useLab((state) => state.labId);
  const labUrl = `${link.replace(/#.*$/s, '')}#/${labId}`;
  // The URL of a user-built system contains the whole scenario.
  const ownScenario = moment.scenario;
  const [ownStartUrl, setOwnStartUrl] = useState(link);
  useEffect(() => {
    if (ownScenario) void systemLink(ownScenario, link).then(setOwnStartUrl);
  }, [ownScenario, link]);
  const variant = useLab(currentVariant);
  const hasVariants = useLab((state) => variantLessonFor(state)?.variants !== undefined);
  const isComparing = isCompareAddress(new URL(link).hash);
  const compareOptions = isComparing
    ? [[hasVariants ? 'With the variants compared' : 'With this comparison', link]]
    : hasVariants
      ? [['With the variants compared', asCompareAddress(labUrl)]]
      : [];
  const pausedOption = ['At this moment, paused', withDisplayMode(link, [])];
  const isOutage = labId.startsWith(OUTAGE_LAB);
  const startOptions = isOutage
    ? [['At the first slide of the outage', labUrl], pausedOption, ...compareOptions]
    : [
        pausedOption,
        ['From the start, playing', ownScenario ? ownStartUrl : labUrl],
        ...(variant ? [[`With “${variant.title}”, playing`, `${labUrl}/variant/${variant.id}`]] : []),
        ...compareOptions,
        ...guideIds(labId).map((id) => [`With the ${id} and its questions`, `${labUrl}/guide/${id}`]),
      ];
  const [address, setAddress] = useState(isOutage && !isComparing ? labUrl : link);
  const isMatrix = isCompareAddress(new URL(address).hash);
  const offersCode = useLab(isRegularLab);
  const [hasCode, setHasCode] = useState(() => offersCode && isToolOpen('code'));
  const switchId = useId();
  return (
    <div className={styles.steps}>
      <p className={styles.lead}>
        Paste the code into a web page or an HTML slide, and <b>{title}</b> runs there.
      </p>
      <label>
        <span>Opens</span>
        <select
          value={address}
          onChange={({ target }) => {
            setAddress(target.value);
          }}
        >
          {startOptions.map(([name, value]) => (
            <option key={name} value={value}>
              {name}
            </option>
          ))}
        </select>
      </label>
      {offersCode && !isMatrix && (
        <div className={styles.option}>
          <label htmlFor={switchId}>Show the running code, with step buttons</label>
          <Switch id={switchId} checked={hasCode} onChange={setHasCode} />
        </div>
      )}
      <CopyField
        name="Code of the frame"
        what="code"
        text={frameCode(
          address,
          title,
          isMatrix ? compareSegmentsOf(new URL(address).hash) : hasCode ? ['code'] : [],
        )}
        rows={1}
      >
        {LOCAL_HOSTS.includes(location.hostname)
          ? 'This copy of Faultline runs only on your computer. For other readers, embed a hosted copy.'
          : 'The lab takes the width of your text, and sets its own height.'}
      </CopyField>
      {!isMatrix && (
        <details>
          <summary>Trigger a fault from a link in your text</summary>
          <LinkCode address={address} />
        </details>
      )}
    </div>
  );
}

function LinkCode({ address }: { address: string }) {
  const [actions] = useState(() => embedActions(useLab.getState()));
  const labId = useLab((state) => state.labId);
  const [custom, setCustom] = useTypedText('embed-action', labId);
  const [chosen, setChosen] = useState(custom === '' ? (actions[0]?.does ?? CUSTOM_ACTION) : CUSTOM_ACTION);
  const problem = useActionError(chosen === CUSTOM_ACTION ? custom : '');
  const title = actions.find(({ does }) => does === chosen)?.title ?? custom;
  const text = title.charAt(0).toLowerCase() + title.slice(1);
  return (
    <>
      <label>
        <span>On a click</span>
        <select
          value={chosen}
          onChange={({ target }) => {
            if (target.value === CUSTOM_ACTION && custom === '') setCustom(chosen);
            setChosen(target.value);
          }}
        >
          {actions.map(({ title: name, does }) => (
            <option key={does} value={does}>
              {name}
            </option>
          ))}
          <option value={CUSTOM_ACTION}>Something else, or a setting…</option>
        </select>
      </label>
      {chosen === CUSTOM_ACTION && <CustomActionField words={custom} onChange={setCustom} />}
      {problem !== null || title.trim() === '' ? (
        <p role="alert" className={styles.error}>
          {problem ?? 'Type what the link does.'}
        </p>
      ) : (
        <CopyField
          name="Code of the link"
          what="text link"
          text={linkCode(address, chosen || custom, text)}
          rows={1}
        >
          {`It reads “${text}”; you can change these words. A click also starts a paused frame. A page can have any number of links and frames.`}
        </CopyField>
      )}
    </>
  );
}

function CustomActionField({ words: text, onChange }: { words: string; onChange: (text: string) => void }) {
  const knobs = useLab(({ lab }) => lab?.knobs.map(({ target }) => target).join(', '));
  return (
    <>
      <label>
        <span>In words</span>
        <input
          value={text}
          spellCheck={false}
          onChange={({ target }) => {
            onChange(target.value);
          }}
        />
      </label>
      <p className={styles.hint}>
        As on the command line: <code>slow NODE 5x</code>, <code>cut NODE&lt;-&gt;NODE</code>,{' '}
        <code>SETTING=VALUE</code>. The settings: {knobs}.
      </p>
    </>
  );
}

/** The validation error for a typed action, or null. It is no error that there is no leader at this moment. */
function useActionError(text: string): string | null {
  const [checked, setChecked] = useState<{ text: string; problem: string | null }>();
  useEffect(() => {
    if (['', FIRST_FAULT_ACTION].includes(text.trim())) return;
    void controller.tryRequest('typedAct', { text }).then((read) => {
      setChecked({ text, problem: !read || read.ok || read.isVacant ? null : read.problem });
    });
  }, [text]);
  return checked?.text === text ? checked.problem : null;
}
