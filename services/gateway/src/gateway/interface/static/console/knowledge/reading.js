// Refreshes the list of entries for as long as a file or page is being read.

const region = document.getElementById("entries");
const update = () =>
  region.toggleAttribute("data-poll", region.querySelector("[data-reading]") !== null);

region.addEventListener("region:refreshed", update);
update();
