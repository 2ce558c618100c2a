# shellcheck shell=bash
# Sourced by `.ci/run` and by the GitHub workflows.
# Debian's builds of the three browsers. One that is still missing afterwards fails its tests.
if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null && ! type chromium chromium-headless-shell firefox-esr WebKitWebDriver Xvfb >/dev/null 2>&1; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq chromium chromium-headless-shell firefox-esr webkit2gtk-driver xvfb >/dev/null
fi
# Chromium without its window, which Playwright itself uses: the tests take a quarter less time.
export CHROMIUM_PATH=${CHROMIUM_PATH:-$(command -v chromium-headless-shell)}
