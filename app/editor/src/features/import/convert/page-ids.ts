/** Confluence and Notion link to a page by its id and their own address. An export has that id in the page's file name. */

const IN_NAME = /(?:(?:^|[/_])(\d+)| ([\da-f]{32}))\.html?$/i;
const IN_ADDRESS =
  /(?:\/pages\/(?:edit-v2\/)?|[?&]pageId=)(\d+)(?:$|[/?#&])|notion\.(?:so|site|com)\/(?:[^?#]*[/-])?([\da-f]{32})(?:$|[?#])/;

/** Returns the exported pages' paths by their ids. */
export function pathsById(paths: readonly string[]): Map<string, string> {
  return new Map(paths.flatMap((path) => (IN_NAME.test(path) ? [[idIn(IN_NAME, path)!, path] as const] : [])));
}

/** Returns the id of the page that a link names. */
export function linkedId(link: Element): string | undefined {
  const isPage = link.getAttribute("data-linked-resource-type") === "page";
  return (isPage && link.getAttribute("data-linked-resource-id")) || idIn(IN_ADDRESS, link.getAttribute("href") ?? "");
}

function idIn(pattern: RegExp, text: string): string | undefined {
  const found = pattern.exec(text);
  return found?.[1] ?? found?.[2];
}
