// Runs before the page is drawn: the theme, the locale, unsaved forms, uploads, downloads, keyboard shortcuts and charts.

interface DotNetStream {
  arrayBuffer(): Promise<ArrayBuffer>;
}

interface DotNetObject {
  invokeMethodAsync(method: string, ...values: unknown[]): Promise<unknown>;
}

interface EChart {
  setOption(option: object, settings: { notMerge: boolean }): void;
  on(event: "click", handler: (click: { data?: { id?: string } | null }) => void): void;
  resize(): void;
  dispose(): void;
}

interface ChartAxis {
  type?: string;
  axisLabel?: { template?: string; formatter?: string | ((value: number) => string) };
}

interface ChartOption {
  legend?: object;
  xAxis?: ChartAxis | ChartAxis[];
  yAxis?: ChartAxis | ChartAxis[];
  tooltip?: { valueFormat?: Intl.NumberFormatOptions; valueFormatter?: (value: unknown) => string };
}

declare const echarts: {
  init(element: HTMLElement, theme: object, settings: { renderer: "svg" }): EChart;
  getInstanceByDom(element: HTMLElement): EChart | undefined;
};

document.cookie = `ecom-locale=${encodeURIComponent(navigator.language)}; path=/; samesite=lax`;

const themeKey = "ecom-theme";
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

function applyTheme(): void {
  document.documentElement.dataset.theme = localStorage.getItem(themeKey) ?? (prefersDark.matches ? "dark" : "light");
}

applyTheme();
prefersDark.addEventListener("change", applyTheme);

document.addEventListener("click", (click) => {
  if (click.target instanceof Element && click.target.closest("[data-switch-theme]")) {
    localStorage.setItem(themeKey, document.documentElement.dataset.theme === "dark" ? "light" : "dark");
    applyTheme();
  }
});

// A key presses the control that names it in data-shortcut, unless the user is typing or a dialog is open.
document.addEventListener("keydown", (press) => {
  const isTyping = press.target instanceof Element && press.target.closest("input, textarea, select") !== null;
  if (isTyping || press.repeat || press.ctrlKey || press.metaKey || press.altKey || document.querySelector(".mud-dialog")) {
    return;
  }

  const selector = press.key === "/" ? ".search input" : `[data-shortcut="${CSS.escape(press.key.toLowerCase())}"]`;
  const control = document.querySelector<HTMLElement>(selector);
  if (control) {
    press.preventDefault();
    control.focus();
    control.click();
  }
});

// The buttons for paging are below a table, and the next page is read from its top.
document.addEventListener("click", (click) => {
  const link = click.target instanceof Element ? click.target.closest(".table-footer a") : null;
  const table = link?.closest(".table-footer")?.previousElementSibling;
  if (table && table.getBoundingClientRect().top < 0) {
    (table.closest(".card") ?? table).scrollIntoView();
  }
});

// A dialog takes the focus as soon as it appears. The server would move it a round trip later, while the user types.
let dialogForm: Element | null = null;
let dialogOpener: HTMLElement | null = null;

document.addEventListener("click", (click) => {
  if (!dialogForm && click.target instanceof Element) {
    dialogOpener = click.target.closest("button");
  }
});

new MutationObserver(() => {
  const form = document.querySelector(".mud-dialog form");
  if (form !== dialogForm) {
    dialogForm = form;
    if (form) {
      form.querySelector<HTMLElement>(":is(input, select, textarea, button):enabled")?.focus();
    } else if (document.activeElement === document.body) {
      dialogOpener?.focus({ preventScroll: true });
    }
  }
}).observe(document, { childList: true, subtree: true });

// A form counts its saves in data-saves. It has unsaved work if it was edited since the last one.
const editedAfter = new WeakMap<HTMLElement, string | undefined>();

function hasUnsavedWork(form: HTMLElement | null): boolean {
  return form !== null && editedAfter.has(form) && editedAfter.get(form) === form.dataset.saves;
}

function confirmDiscard(form: HTMLElement | null): boolean {
  return !hasUnsavedWork(form) || confirm("You have changes that are not saved. Discard them?");
}

document.addEventListener("input", (edit) => {
  const form = edit.target instanceof Element && edit.target.closest<HTMLElement>("form[data-saves]");
  if (form) {
    editedAfter.set(form, form.dataset.saves);
  }
});

addEventListener("beforeunload", (unload) => {
  if (Array.from(document.forms).some(hasUnsavedWork)) {
    unload.preventDefault();
  }
});

function guardDialog(press: KeyboardEvent): void {
  if (press.key === "Escape" && !confirmDiscard(document.querySelector(".mud-dialog form"))) {
    press.stopPropagation();
  }
}

addEventListener("keydown", guardDialog, { capture: true });

async function saveFile(name: string, stream: DotNetStream): Promise<void> {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([await stream.arrayBuffer()]));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

// The frame inherits the content security policy, which allows a constructed style sheet but no style element.
function printDocument(html: string): void {
  document.getElementById("printed")?.remove();
  const frame = Object.assign(document.createElement("iframe"), { id: "printed" });
  frame.style.cssText = "position: fixed; width: 0; height: 0; visibility: hidden";
  frame.sandbox.add("allow-same-origin", "allow-modals");
  const view = document.body.appendChild(frame).contentWindow as Window & typeof globalThis;
  const [before = "", style = "", after = ""] = html.split(/<\/?style>/);
  const sheet = new view.CSSStyleSheet();
  sheet.replaceSync(style);
  view.document.documentElement.innerHTML = before + after;
  view.document.adoptedStyleSheets = [sheet];

  // The dialog blocks until it is closed, which can take longer than the server waits.
  setTimeout(() => {
    view.print();
  });
}

function sliceFile(input: HTMLInputElement, index: number, start: number, end: number): Blob | undefined {
  return input.files?.[index]?.slice(start, end);
}

// Charts are SVG, so the variables follow the theme without drawing again.
const chartText = { color: "var(--muted)", fontSize: 12 };
const chartAxis = {
  axisLine: { lineStyle: { color: "var(--line)" } },
  axisTick: { show: false },
  axisLabel: { ...chartText, hideOverlap: true },
  nameTextStyle: chartText,
  splitLine: { lineStyle: { color: "var(--line)" } },
};
const chartTheme = {
  color: ["#6c63ff", "#0ea5b7", "#e8912d", "#d9548f", "#3fa66b", "#8792a2", "#3b82f6", "#a16207"],
  animation: false,
  useUTC: true,
  textStyle: { fontFamily: "Inter, system-ui, sans-serif" },
  grid: { left: 4, right: 12, top: 36, bottom: 4, outerBounds: { bottom: 4 } },
  legend: { top: 0, left: 0, bottom: "auto", icon: "circle", itemWidth: 8, textStyle: chartText },
  tooltip: {
    confine: true,
    backgroundColor: "var(--surface)",
    borderColor: "var(--line)",
    textStyle: { color: "var(--text)", fontSize: 13 },
  },
  line: { showSymbol: false, symbol: "circle" },
  bar: { barMaxWidth: 28 },
  categoryAxis: { ...chartAxis, splitLine: { show: false } },
  timeAxis: { ...chartAxis, splitLine: { show: false } },
  valueAxis: { ...chartAxis, axisLine: { show: false } },
  logAxis: chartAxis,
};

let chartLibrary: Promise<unknown> | undefined;

function loadChartLibrary(): Promise<unknown> {
  return (chartLibrary ??= new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = "_content/Vizor.ECharts/js/vizor-echarts-bundle-min.js";
    script.onload = resolve;
    script.onerror = reject;
    document.head.append(script);
  }));
}

function createChart(element: HTMLElement, owner: DotNetObject): EChart {
  const chart = echarts.init(element, chartTheme, { renderer: "svg" });
  chart.on("click", (click) => {
    if (click.data?.id !== undefined) {
      void owner.invokeMethodAsync("SelectAsync", click.data.id);
    }
  });

  // Removing the element also changes its size.
  const observer = new ResizeObserver(() => {
    if (!element.isConnected) {
      observer.disconnect();
      chart.dispose();
    } else if (element.clientWidth > 0) {
      chart.resize();
    }
  });
  observer.observe(element);
  return chart;
}

function formatNumber(value: number, options?: Intl.NumberFormatOptions): string {
  // Some systems report a language such as "en-US@posix", which Intl rejects.
  return value.toLocaleString(navigator.language.split("@")[0], { numberingSystem: "latn", ...options });
}

function formatTicks(axis: ChartAxis): void {
  const label = (axis.axisLabel ??= {});
  const [prefix, suffix] = (label.template ?? "").split("{value}");
  label.formatter ??= (tick) =>
    [tick < 0 ? "−" : "", prefix, formatNumber(Math.abs(tick), { maximumFractionDigits: 8 }), suffix].join("");
}

// An option is JSON, so it has no formatter functions, and ECharts escapes every name and value in a tooltip.
async function drawChart(element: HTMLElement | null, option: string, owner: DotNetObject): Promise<void> {
  await loadChartLibrary();
  if (element?.isConnected) {
    const chart = echarts.getInstanceByDom(element) ?? createChart(element, owner);
    const given = JSON.parse(option) as ChartOption;
    if (given.tooltip) {
      const options = given.tooltip.valueFormat;
      given.tooltip.valueFormatter = (value) => [value ?? "–"].flat()
        .map((one) => (typeof one === "number" ? formatNumber(one, options) : one)).join("  ");
    }

    [given.xAxis ?? []].flat().filter((axis) => axis.type === "value").forEach(formatTicks);
    [given.yAxis ?? []].flat().filter((axis) => axis.type !== "category").forEach(formatTicks);

    // A theme cannot set the type of legend, and a plain one that wraps runs into the plot.
    const legend = given.legend && { type: "scroll", pageTextStyle: chartText, ...given.legend };
    chart.setOption({ animation: false, useUTC: true, ...given, legend }, { notMerge: true });
  }
}

Object.assign(window, { saveFile, printDocument, sliceFile, drawChart, confirmDiscard });
