/** The data for the view of anomalies. This file has only types. */

export type Anomalies = { name: 'anomalies'; ask: null; picture: AnomaliesPicture };

export type AnomaliesPicture = {
  /** The model in words. */
  model: string;
  guarantees: readonly GuaranteeView[];
};

export type GuaranteeView = {
  id: string;
  title: string;
  help: string;
  /** The model promises this guarantee. */
  promised: boolean;
  count: number;
  /** The newest anomalies, in order. */
  anomalies: readonly AnomalyView[];
};

export type AnomalyView = {
  atUs: number;
  says: string;
  /** The operations of the anomaly, in the order of their answers. */
  events: readonly AnomalyEvent[];
};

export type AnomalyEvent = {
  request: number;
  session: string;
  kind: 'read' | 'write';
  key: number;
  value: number | null;
  /** The replica that answered. */
  replica: string;
  toldUs: number;
};
