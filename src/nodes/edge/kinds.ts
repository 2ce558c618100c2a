/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { GatewayState } from './api-gateway/state';
import type { AuditState } from './audit-log/state';
import type { AuthState } from './auth-service/state';
import type { EngineState } from './policy-engine/state';
import type { ClientState } from './token-client/state';

export const API_GATEWAY = kindName<GatewayState>('api-gateway');
export const AUDIT_LOG = kindName<AuditState>('audit-log');
export const AUTH_SERVICE = kindName<AuthState>('auth-service');
export const POLICY_ENGINE = kindName<EngineState>('policy-engine');
export const TOKEN_CLIENT = kindName<ClientState>('token-client');
