/** An armed fault tool: its hint in the toolbar, and its targets over whichever views are open. */
import { useEffect, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { POLL_MS } from '../../diagram/canvas/use-floating';
import { disarmTool, type FaultTool } from '../../state/actions/fault-tool';
import { useLab } from '../../state/run/store';
import { CrashLayer, PartitionLayer } from './target-layer';
import { findTargets, type Target } from './targets';
import { ToolHint } from './tool-hint';
import { useToolKeys } from './use-tool-keys';

interface Screen {
  views: HTMLElement | null;
  /** The hint's place. A presentation has no toolbar, so there it floats over the page. */
  slot: Element;
  targets: readonly Target[];
}

function readScreen(): Screen {
  const views = document.querySelector<HTMLElement>('[data-fit]');
  const slot = document.querySelector('[data-hint-slot]') ?? document.body;
  return { views, slot, targets: views ? findTargets(views) : [] };
}

export function ArmedTool({ tool }: { tool: FaultTool }): ReactNode {
  const [{ views, slot, targets }, setScreen] = useState(readScreen);
  useToolKeys();
  useEffect(() => {
    document.querySelector('[data-armed="targets"]')?.scrollIntoView({ block: 'start' });
    const timer = setInterval(() => {
      setScreen(readScreen());
    }, POLL_MS);
    const unsubscribe = useLab.subscribe((state, before) => {
      if (state.opened !== before.opened) disarmTool();
    });
    return () => {
      clearInterval(timer);
      unsubscribe();
    };
  }, []);
  const Layer = tool === 'crash' ? CrashLayer : PartitionLayer;
  return (
    <>
      {createPortal(<ToolHint tool={tool} hasTargets={targets.length > 0} />, slot)}
      {views && targets.length > 0 && createPortal(<Layer targets={targets} />, views)}
    </>
  );
}
