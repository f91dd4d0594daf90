// What the inbox's scripts share: elements of the page.

export const $ = (id) => document.getElementById(id);
export const chatUrl = () => $("conversation")?.dataset.url;
export const textField = () => $("composer")?.elements.text;
export const composerMode = () => $("composer").elements.as.value;

// Closes the side panel that is on top. Returns whether one was open.
export function closePanel() {
  if ($("why")?.firstElementChild) $("why").replaceChildren();
  else if ($("talk").matches(".shows-panel")) $("talk").classList.remove("shows-panel");
  else return false;
  return true;
}
