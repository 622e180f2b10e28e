import { visibleText } from "../safe-text.ts";

type Child = Node | string | null;

/** Makes an element. Strings become visible text, never markup. A `value` stays as it is, since it is read back. */
export function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string | number | boolean>> = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value === true) element.setAttribute(name, "");
    else if (value !== false) element.setAttribute(name, name === "value" ? `${value}` : visibleText(`${value}`));
  }
  element.append(...children.flatMap((child) => (typeof child === "string" ? visibleText(child) : (child ?? []))));
  return element;
}

export function button(label: string, title: string, onClick: () => void): HTMLButtonElement {
  // A button with a symbol needs a label.
  const name = /\w/.test(label) ? {} : { "aria-label": title };
  const made = make("button", { type: "button", title, ...name }, label);
  made.addEventListener("click", onClick);
  return made;
}

export function selectMenu(label: string, options: readonly HTMLOptionElement[]): HTMLSelectElement {
  return make("select", { "aria-label": label, title: label }, ...options);
}

/** A list of names, each with its value. */
export function factList(rows: readonly (readonly [string, Child])[], attributes = {}): HTMLElement {
  return make("dl", attributes, ...rows.flatMap(([name, value]) => [make("dt", {}, name), make("dd", {}, value)]));
}

/** A square in one of the theme's colours for series. */
export function swatch(index: number): HTMLElement {
  return make("span", { class: "swatch series", style: `background: var(--series-${index + 1})` });
}

/**
 * Gives `parent` these children, but keeps the elements that it has where it can, so that none loses the focus or a
 * click. Of their listeners, only `onclick` is carried over.
 */
export function patch(parent: Element, children: readonly Node[]): void {
  for (const extra of [...parent.childNodes].slice(children.length)) extra.remove();
  for (const [index, child] of children.entries()) {
    const old = parent.childNodes[index];
    if (old === undefined) parent.append(child);
    else if (old instanceof HTMLElement && child instanceof HTMLElement && old.tagName === child.tagName) {
      for (const name of old.getAttributeNames()) if (!child.hasAttribute(name)) old.removeAttribute(name);
      for (const { name, value } of child.attributes)
        if (old.getAttribute(name) !== value) old.setAttribute(name, value);
      old.onclick = child.onclick;
      patch(old, [...child.childNodes]);
    } else if (!old.isEqualNode(child)) old.replaceWith(child);
  }
}

/** Sets the text only if it is another one: the browser then has nothing to lay out. */
export function setText(element: Element, text: string): void {
  const visible = visibleText(text);
  if (element.textContent !== visible) element.textContent = visible;
}

/**
 * As canvases are shown. To ask an element makes the browser lay out the page at once, and canvases are drawn in each
 * frame.
 */
const sizes = new WeakMap<Element, { readonly width: number; readonly height: number }>();
const resizes = new EventTarget();
const observer = new ResizeObserver((entries) => {
  let hasChanged = false;
  for (const { target } of entries) {
    if (!target.isConnected) observer.unobserve(target);
    const { clientWidth: width, clientHeight: height } = target;
    const before = sizes.get(target);
    hasChanged ||= before?.width !== width || before.height !== height;
    sizes.set(target, { width, height });
  }
  if (hasChanged) resizes.dispatchEvent(new Event("resize"));
});

/** Calls `listener` when a canvas that has been drawn is shown larger or smaller. */
export function onCanvasResize(listener: () => void, until: AddEventListenerOptions): void {
  resizes.addEventListener("resize", listener, until);
}

export function shownSize(canvas: HTMLCanvasElement) {
  const known = sizes.get(canvas);
  if (known !== undefined) return known;
  const { clientWidth: width, clientHeight: height } = canvas;
  if (width > 0) {
    sizes.set(canvas, { width, height });
    observer.observe(canvas);
  }
  return { width, height };
}

/** Makes the canvas as large as it is shown, in the pixels of the screen; its context draws in those of the page. */
export function fitCanvas(canvas: HTMLCanvasElement): {
  context: CanvasRenderingContext2D;
  width: number;
  height: number;
} {
  const { width, height } = shownSize(canvas);
  const ratio = window.devicePixelRatio || 1;
  const [wide, high] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (canvas.width !== wide || canvas.height !== high) {
    canvas.width = wide;
    canvas.height = high;
  }
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("no canvas");
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, width, height);
  return { context, width, height };
}
