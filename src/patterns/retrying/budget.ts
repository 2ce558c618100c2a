/**
 * A retry budget, under one of two rules. By Finagle's, each request earns a part of a token and a retry costs a whole
 * one, so retries stay a limited share of the requests. By gRPC's, each success earns a part of a token and each
 * failure costs a whole one, so retries stop altogether while many attempts fail.
 */
export type RetryBudget = {
  /** Number of tokens in thousandths, so that ten times a tenth is exactly one. */
  balance: number;
};

export type BudgetSettings = {
  /** Tokens that each request earns, or each success. */
  budgetRatio: number;
  /** The most tokens of the budget. */
  budgetTokens: number;
};

const TOKEN = 1000;

/** [RT6] A full budget. */
export function createBudget({ budgetTokens }: BudgetSettings): RetryBudget {
  return { balance: budgetTokens * TOKEN };
}

/** [RT7] [RT15] A request or a success earns its part of a token, if there is room. */
export function earn(budget: RetryBudget, { budgetRatio, budgetTokens }: BudgetSettings): void {
  budget.balance = Math.min(budgetTokens * TOKEN, budget.balance + Math.round(budgetRatio * TOKEN));
}

/**
 * [RT8] Each request deposits a fraction of a token, and a retry costs a whole one. Without it there is no retry.
 * @shown asked the retry budget for a token
 * @value balance, TOKEN: {$ / TOKEN} token|tokens
 * @decides budget.balance < TOKEN
 */
// prettier-ignore
export function spend(budget: RetryBudget): boolean {
  if (budget.balance < TOKEN) return false;
  budget.balance -= TOKEN;
  return true;
}

/** [RT15] By gRPC's rule, a failed attempt costs a token, whether or not it is retried. */
export function chargeFailure(budget: RetryBudget): void {
  budget.balance = Math.max(0, budget.balance - TOKEN);
}

/** [RT16] By gRPC's rule, retries are free, but only while this holds. */
export function isOverHalfFull(budget: RetryBudget, { budgetTokens }: BudgetSettings): boolean {
  return 2 * budget.balance > budgetTokens * TOKEN;
}

/** Reduces the budget to the limit of new settings. */
export function fitBudget(budget: RetryBudget, { budgetTokens }: BudgetSettings): void {
  budget.balance = Math.min(budget.balance, budgetTokens * TOKEN);
}

/** Number of whole tokens. */
export function tokensIn(budget: RetryBudget): number {
  return Math.floor(budget.balance / TOKEN);
}
