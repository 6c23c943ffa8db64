/** The search, which runs in the browser, and the Chinese labels of the theme. */

import type { DefaultTheme } from "vitepress";

/**
 * Splits text into words. Chinese has no spaces, so every pair of adjacent characters counts as a word.
 *
 * VitePress sends this function to the browser as text, so it must not refer to anything outside itself.
 */
function tokenize(text: string): string[] {
  const words: string[] = text.match(/[A-Za-z0-9]+/g) ?? [];
  for (const run of text.match(/\p{Script=Han}+/gu) ?? []) {
    for (let start = 0; start < Math.max(1, run.length - 1); start += 1) {
      words.push(run.slice(start, start + 2));
    }
  }
  return words;
}

export const search: NonNullable<DefaultTheme.Config["search"]> = {
  provider: "local",
  options: {
    // A fuzzy search for one error code would find all of its neighbours.
    miniSearch: { options: { tokenize }, searchOptions: { fuzzy: false } },
    locales: {
      zh: {
        translations: {
          button: { buttonText: "搜索", buttonAriaLabel: "搜索" },
          modal: {
            displayDetails: "显示详情",
            resetButtonTitle: "清除",
            backButtonTitle: "关闭搜索",
            noResultsText: "没有找到",
            footer: { selectText: "选择", navigateText: "切换", closeText: "关闭" },
          },
        },
      },
    },
  },
};

export const chineseLabels: DefaultTheme.Config = {
  outline: { label: "本页内容", level: [2, 3] },
  docFooter: { prev: "上一页", next: "下一页" },
  sidebarMenuLabel: "目录",
  returnToTopLabel: "回到顶部",
  darkModeSwitchLabel: "外观",
  langMenuLabel: "切换语言",
  skipToContentLabel: "跳到正文",
};
