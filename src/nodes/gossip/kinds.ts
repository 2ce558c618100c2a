import { kindName } from '../../kernel/index';
import type { MemberState } from './gossip-member/state';

export const GOSSIP_MEMBER = kindName<MemberState>('gossip-member');
