/** What the page is told about a run when it opens. */
import type { ClusterWords } from '../kernel/cluster-words';
import type { Glyph } from '../kernel/contract';
import type { ParamSpec } from '../kernel/params';
import type { OfferedAction } from '../run/cards/summaries';

export interface OpenedNode {
  id: string;
  kind: string;
  title: string;
  glyph: Glyph;
  /** The node generates traffic. */
  isSource: boolean;
  /** Its card can be opened. */
  hasDetail?: true;
  zone?: string;
  group: string;
  present: boolean;
  /** The initial mode of the node; empty when it has none. */
  mode: string;
  /** The actions of the node's kind, except those that are known to be impossible now. */
  actions: OfferedAction[];
  cluster?: ClusterWords;
  /** The pictures that it gives to views. */
  pictures?: { name: string; role?: string }[];
  /** The policies that its calls may use, and the parameters that switch them on. */
  policies?: { id: string; switchedBy?: string }[];
}

export interface Opened {
  nodes: OpenedNode[];
  /** Some of its nodes tell the steps of a protocol. */
  hasProtocol: boolean;
  links: { from: string; to: string }[];
  /** Parameter specs by node kind. */
  params: Record<string, Record<string, ParamSpec>>;
  invariants: { id: string; title: string; explain: string }[];
  metrics: { name: string; unit: string; help: string; better: 'more' | 'less' | 'neither' }[];
}
