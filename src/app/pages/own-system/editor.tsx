/** Connects the builder to the open user-built system. */
import { Zap } from 'lucide-react';
import { useMemo, useState } from 'react';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { ReportButton } from '../../features/resilience/report-button';
import { openResilienceDialog } from '../../state/dialogs';
import { fixesLeadingTo, useAppliedFixes } from '../../state/resilience/applied-fix';
import { Builder } from '../builder/builder';
import { planResume } from './resume';
import { ShareButton } from './share-button';
import { Starts } from './starts';
import { changeScenario, runSystem, useOwnSystem } from '../../state/own-system';
import { TitleMenu } from './title-menu';

export function Editor() {
  const {
    system: { id, scenario },
    left,
  } = useOwnSystem();
  const [scenarioAtOpen] = useState(scenario);
  const resumePlan = useMemo(
    () => left && planResume(left, scenarioAtOpen, scenario),
    [left, scenarioAtOpen, scenario],
  );
  const banner = resumePlan && scenario.nodes.length > 0 && (
    <>
      <p role="status" ref={announceOnMount}>
        {resumePlan.says}
      </p>
      {resumePlan.from && (
        <Button
          size="small"
          onClick={() => {
            runSystem();
          }}
        >
          Run from the start
        </Button>
      )}
    </>
  );
  const applied = useAppliedFixes();
  const lastFix = fixesLeadingTo(applied.fixes, scenario).at(-1);
  // The button stays through later edits, but the text is true only of the scenario that the fix produced.
  const outcome = {
    says: lastFix ? `Applied: ${lastFix.says}. ${lastFix.gain}` : '',
    hint: 'Break it again to get the next fix.',
    button: (
      <Button
        look="primary"
        onClick={() => {
          openResilienceDialog('report');
        }}
      >
        <Zap size={16} aria-hidden="true" /> Break it again
      </Button>
    ),
  };
  return (
    <Builder
      id={id}
      scenario={scenario}
      onChange={changeScenario}
      onRun={() => {
        runSystem(resumePlan?.from);
      }}
      title={<TitleMenu />}
      actions={
        <>
          {scenario.nodes.length > 0 && <ReportButton />}
          <ShareButton scenario={scenario} />
        </>
      }
      empty={<Starts />}
      banner={banner}
      outcome={applied.id === id && scenario.nodes.length > 0 ? outcome : undefined}
    />
  );
}
