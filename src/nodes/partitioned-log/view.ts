/**
 * The data of a partitioned log, its brokers and its consumers that views may read. This file has only types. Lists
 * are by topic partition.
 */

export type TopicPartitions = {
  name: 'topic-partitions';
  ask: null;
  picture:
    | MapPicture
    | BrokerPicture
    | GroupPicture
    | ConsumerPicture
    | ResultsPicture
    | OwnerPicture
    | ClosePicture;
};

/** The data of the controller. */
export type MapPicture = {
  role: 'controller';
  partitions: readonly {
    /** Empty while there is no leader. */
    leader: string;
    replicas: readonly string[];
    inSync: readonly string[];
  }[];
};

/** The data of a broker about its copies: their offsets, and the high watermarks. */
export type BrokerPicture = {
  role: 'broker';
  starts: readonly number[];
  ends: readonly number[];
  marks: readonly number[];
};

/** The data of the coordinator about its group. */
export type GroupPicture = {
  role: 'coordinator';
  generation: number;
  joining: boolean;
  owners: readonly string[];
  committed: readonly number[];
};

export type ConsumerPicture = {
  role: 'consumer';
  /** The offset of the next record to take effect, and the offset of the next record to fetch. */
  readings: readonly { partition: number; position: number; next: number }[];
  /** The partition whose records are being processed; −1 for none. */
  works: number;
};

/** A reader without a group, which saves its offsets itself. It has no readings while it is down. */
type OwnerPicture = {
  role: 'owner';
  saved: readonly { partition: number; offset: number }[];
  readings: ConsumerPicture['readings'];
};

/** The partitions whose last record is a close mark. */
type ClosePicture = { role: 'closer'; closed: readonly number[] };

/** For each partition that has some, the last run of offsets that took effect again, and the last that was passed over. */
export type ResultsPicture = {
  role: 'results';
  again: readonly Offsets[];
  skipped: readonly Offsets[];
};

type Offsets = { partition: number; from: number; to: number };
