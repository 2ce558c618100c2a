/** What all static pages have around their text: the head for crawlers and previews, the bar and the foot. */
import type { ReactElement, ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import {
  GLOSSARY,
  LIST,
  MANUAL,
  MANUAL_SCRIPT,
  MANUAL_STYLES,
  PREVIEW,
  rootFrom,
  SCRIPT,
  STYLES,
} from './content';

const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'";

/** In the style sheet, the file of the font that every page needs at once, from the root of the site. */
const TEXT_FONT = /url\([./]*([^)]*inter-latin-wght[^)]*)\)/;

/** The file of a page. @param styles the text of its style sheet */
export function htmlOf(path: string, page: ReactNode, styles: string): string {
  const font = TEXT_FONT.exec(styles)?.[1];
  const html = renderToStaticMarkup(
    <>
      {font && <link rel="preload" as="font" href={rootFrom(path) + font} crossOrigin="" />}
      {page}
    </>,
  );
  return `<!doctype html>\n${html}\n`;
}

interface FrameProps {
  /** The folder of the page, from the root of the site. */
  path: string;
  site: string | null;
  title: string;
  description: string;
  /** What the preview picture in the page's folder shows. Other pages take the screenshot of the playground. */
  previewAlt?: string;
  /** The navigation of a page of the manual. */
  side?: ReactElement;
  children: ReactNode;
}

export function Frame({ children, ...page }: FrameProps) {
  const root = rootFrom(page.path);
  const link = (path: string, words: string) => (
    <a href={root + path} aria-current={path === page.path ? 'page' : undefined}>
      {words}
    </a>
  );
  return (
    <html lang="en">
      <Head {...page} />
      <body>
        {page.side && (
          <a className="skip button" href="#Text">
            Skip to the text
          </a>
        )}
        <header className="bar">
          <a className="brand" href={root}>
            Faultline
          </a>
          <nav aria-label="Site">
            {link(LIST, 'Stories')}
            {link(GLOSSARY, 'Glossary')}
            {link(MANUAL, 'Help')}
          </nav>
        </header>
        {page.side}
        {/* No heading has an id with a capital. */}
        <main id={page.side && 'Text'}>{children}</main>
        {!page.side && (
          <footer className="foot">
            <p>
              <a href={root}>Faultline</a> is a playground in which you break distributed systems on purpose.
              It runs in your browser, and needs JavaScript. These pages can be read without it, and their
              figures then stand still.
            </p>
          </footer>
        )}
      </body>
    </html>
  );
}

function Head({ path, site, title, description, previewAlt, side }: Omit<FrameProps, 'children'>) {
  const root = rootFrom(path);
  const own = site === null ? './' : site + path;
  const isStory = previewAlt !== undefined;
  // Only a hosted site has previews of its stories.
  const hasPreview = isStory && site !== null;
  const image = hasPreview ? own + PREVIEW : `${site ?? root}screenshot.png`;
  const graph = {
    type: isStory ? 'article' : 'website',
    site_name: 'Faultline',
    title,
    description,
    ...(site !== null && { url: own }),
    image,
    ...(hasPreview && { 'image:width': '1200', 'image:height': '630', 'image:alt': previewAlt }),
  };
  return (
    <head>
      <meta charSet="utf-8" />
      <meta httpEquiv="Content-Security-Policy" content={POLICY} />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <title>{`${title} · Faultline`}</title>
      <meta name="description" content={description} />
      <link rel="canonical" href={own} />
      {Object.entries(graph).map(([name, content]) => (
        <meta key={name} property={`og:${name}`} content={content} />
      ))}
      {Object.entries({ card: 'summary_large_image', title, description, image }).map(([name, content]) => (
        <meta key={name} name={`twitter:${name}`} content={content} />
      ))}
      <meta name="color-scheme" content="dark light" />
      <link rel="icon" href={`${root}mark.svg`} type="image/svg+xml" />
      <link rel="stylesheet" href={root + (side ? MANUAL_STYLES : STYLES)} />
      {side && <script src={root + MANUAL_SCRIPT} />}
      {isStory && <script type="module" src={root + SCRIPT} />}
    </head>
  );
}
