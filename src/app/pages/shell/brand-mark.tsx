/** The Faultline logo: a flat line with a spike. */
export function BrandMark() {
  return (
    <svg width="20" height="20" viewBox="0 0 32 32" aria-hidden="true">
      <path
        d="M3 20h6l4-9 5 14 4-8 2 3h5"
        fill="none"
        stroke="var(--acc)"
        strokeWidth="3.4"
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  );
}
