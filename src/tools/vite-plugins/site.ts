/**
 * The extra files of a hosted playground: a link preview for the front page, an address with a preview for each lab
 * and outage, and a page for unknown addresses.
 */
import type { Plugin } from 'vite';
import { escapeXml } from '../../drawing/text/escape-xml.ts';
import { loadCatalogue } from './load-catalogue.ts';
import { siteAddress } from './site-address.ts';
import { PREVIEW, rootFrom, storyPath } from './stories/content.ts';

const FRONT_PAGE = {
  title: 'Faultline',
  text: 'Break distributed systems on purpose: kill nodes, partition networks, spike traffic, and see what happens.',
};

interface Preview {
  title: string;
  text: string;
  /** The absolute address of the picture. */
  image: string | null;
  /** The absolute address of the page. */
  url?: string | null;
}

/** The attributes of the meta elements that search engines and link previews read. */
function metaOf({ title, text, image, url }: Preview): Record<string, string>[] {
  const openGraph = { type: 'website', site_name: 'Faultline', title, description: text, url, image };
  return [
    { name: 'description', content: text },
    { name: 'twitter:card', content: 'summary_large_image' },
    ...Object.entries(openGraph).flatMap(([name, content]) =>
      content ? { property: `og:${name}`, content } : [],
    ),
  ];
}

interface Signpost extends Preview {
  /** The way to the root of the site. */
  root: string;
  /** The lab or outage to which the page forwards. */
  labId?: string;
}

/**
 * Forwards to a lab, and without scripts to its story. Of two such elements, some browsers follow the first and some
 * the last.
 */
function forwarding(to: string): string {
  const refresh = (url: string): string => `<meta http-equiv="refresh" content="0; url=${url}" />`;
  const toStory = `<noscript>${refresh('story/')}</noscript>`;
  return [toStory, refresh(to), toStory].map((line) => `    ${line}\n`).join('');
}

/** A page that leads to another address, for users and for programs that draw previews of links. */
function signpostPage({ title, text, root, labId, image }: Signpost): string {
  const [heading, description, base] = [title, text, root].map(escapeXml);
  const to = labId === undefined ? base : `${base}#/${labId}`;
  const [story, words] = labId === undefined ? [`${base}stories/`, 'the stories'] : ['story/', 'its story'];
  const meta = metaOf({ title, text, image }).map((attributes) => {
    const written = Object.entries(attributes).map(([name, value]) => `${name}="${escapeXml(value)}"`);
    return `    <meta ${written.join(' ')} />\n`;
  });
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
${labId === undefined ? '' : forwarding(to)}${meta.join('')}    <link rel="icon" href="${base}mark.svg" type="image/svg+xml" />
    <title>${heading} · Faultline</title>
    <style>
      :root { color-scheme: light dark; }
      body { max-width: 32rem; margin: 15vh auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; }
    </style>
  </head>
  <body>
    <h1>${heading}</h1>
    <p>${description}</p>
    <p><a href="${to}">Open it in Faultline</a></p>
    <p><a href="${story}">Read ${words}</a></p>
  </body>
</html>
`;
}

/** The index for language models, in the form of llmstxt.org: a title, a quoted summary, and lists of links. */
function llmsText(cards: readonly { id: string; title: string; summary: string }[], root: string): string {
  return [
    `# ${FRONT_PAGE.title}`,
    `> ${FRONT_PAGE.text}`,
    '## Instructions',
    `- [Skill](${root}SKILL.md): How to describe a system, get its resilience report, and link to a failure.`,
    '## Stories',
    cards.map(({ id, title, summary }) => `- [${title}](${root}${storyPath(id)}): ${summary}\n`).join(''),
  ].join('\n\n');
}

/** @param siteUrl the value of `SITE_URL`, which previews of links need for their picture */
export function site(siteUrl: string | undefined): Plugin {
  let site: string | null = null;
  const screenshot = (): string | null => site && `${site}screenshot.png`;
  return {
    name: 'site',
    apply: 'build',
    configResolved() {
      site = siteAddress(siteUrl);
    },
    transformIndexHtml: () =>
      metaOf({ ...FRONT_PAGE, image: screenshot(), url: site }).map((attrs) => ({
        tag: 'meta',
        attrs,
        injectTo: 'head',
      })),
    async generateBundle() {
      const { labs, outages, skill } = await loadCatalogue();
      const cards = [
        ...labs.map(({ card }) => card),
        ...outages.map(({ labId, outage }) => ({ id: labId, title: outage.title, summary: outage.symptom })),
      ];
      const emit = (fileName: string, source: string): void => {
        this.emitFile({ type: 'asset', fileName, source });
      };
      for (const { id, title, summary } of cards) {
        const image = site && `${site}${storyPath(id)}${PREVIEW}`;
        emit(
          `${id}/index.html`,
          signpostPage({ title, text: summary, root: rootFrom(`${id}/`), labId: id, image }),
        );
      }
      emit('SKILL.md', skill);
      emit('llms.txt', llmsText(cards, site ?? ''));
      const text = 'There is no page at this address. The playground is at its beginning.';
      emit('404.html', signpostPage({ title: 'Not found', text, root: site ?? '/', image: screenshot() }));
    },
  };
}
