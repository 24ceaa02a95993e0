/** Makes a comment wait for its uploads. A form posts by being submitted, or by a button inside `data-posts`. */

/** What holds a comment's field and its buttons. */
export const COMMENT_FORM = "form, .thread-form";

interface Wait {
  uploads: number;
  /** Repeats the gesture that was held back. */
  post: (() => void) | null;
}

const waits = new WeakMap<Element, Wait>();

/** Holds back the field's form until `upload` ends. Unless its result is true, the form is not posted and keeps its words. */
export async function waitFor(field: HTMLTextAreaElement, upload: Promise<boolean>): Promise<void> {
  const form = field.closest(COMMENT_FORM) ?? field;
  const wait = waits.get(form) ?? { uploads: 0, post: null };
  waits.set(form, wait);
  wait.uploads++;
  // The browser would ask for words, although a picture is on its way.
  form.setAttribute("novalidate", "");
  const isAdded = await upload.catch(() => false);
  // The page needs a turn to take in the picture.
  await new Promise((resolve) => setTimeout(resolve));
  if (!isAdded) wait.post = null;
  wait.uploads--;
  form.toggleAttribute("data-held", wait.uploads > 0 && wait.post !== null);
  if (wait.uploads > 0) return;
  waits.delete(form);
  form.removeAttribute("novalidate");
  if (field.isConnected) wait.post?.();
}

/** Listens before the page does. */
export function holdPosts(): void {
  const onSubmit = (event: SubmitEvent): void => {
    const form = event.target as HTMLFormElement;
    hold(event, form, () => form.requestSubmit(event.submitter));
  };
  const onClick = (event: Event): void => {
    const button = event.target instanceof Element && event.target.closest<HTMLElement>("[data-posts] > button");
    if (button) hold(event, button.closest(COMMENT_FORM)!, () => button.click());
  };
  addEventListener("submit", onSubmit, { capture: true });
  addEventListener("click", onClick, { capture: true });
}

function hold(event: Event, form: Element, post: () => void): void {
  const wait = waits.get(form);
  if (wait) {
    event.preventDefault();
    event.stopImmediatePropagation();
    wait.post = post;
    form.setAttribute("data-held", "");
  } else {
    // The next comment in this field must not start with an old failure.
    form.querySelector(".field-uploads")?.replaceChildren();
  }
}
