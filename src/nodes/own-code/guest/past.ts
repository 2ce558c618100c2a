export type Past = { readonly $shared: true };
