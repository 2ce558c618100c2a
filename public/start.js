/*
 * Says why the page does not start, in place of nothing. It comes before all other scripts, and the oldest browsers
 * must understand it: no module, and the language of 2009.
 */
(function () {
  'use strict';

  /** What the scripts need. The styles need a little more, but the page runs without it. */
  var isNewEnough = 'toSorted' in Array.prototype && 'CompressionStream' in window;

  function element(name, text) {
    var made = document.createElement(name);
    made.appendChild(document.createTextNode(text));
    return made;
  }

  function serviceWorker() {
    return 'serviceWorker' in navigator ? navigator.serviceWorker.controller : null;
  }

  function reload() {
    location.reload();
  }

  /** A reload alone would ask the same service worker again, also when a newer one waits. */
  function reloadFromServer() {
    if (!serviceWorker()) return reload();
    var request = new XMLHttpRequest();
    request.onload = function () {
      navigator.serviceWorker
        .getRegistration()
        .then(function (registration) {
          return registration && registration.unregister();
        })
        .then(reload, reload);
    };
    // Without a server, the stored files are the only chance.
    request.onerror = reload;
    request.open('GET', serviceWorker().scriptURL + '?' + Date.now());
    request.send();
  }

  /** Only the first sentence counts: what fails later fails because of it. */
  var said = false;

  function say(sentence, mayTryAgain) {
    if (said) return;
    said = true;
    if (document.readyState === 'loading') {
      document.addEventListener('DOMContentLoaded', show);
    } else {
      show();
    }

    function show() {
      var root = document.getElementById('root');
      var place = element('main', '');
      place.className = 'start';
      place.setAttribute('role', 'alert');
      place.appendChild(element('h1', 'Faultline'));
      place.appendChild(element('p', sentence));
      if (mayTryAgain) {
        var button = element('button', 'Try again');
        button.onclick = reloadFromServer;
        place.appendChild(button);
      }
      // Without its root the page does not begin after all.
      root.parentNode.replaceChild(place, root);
    }
  }

  /** Asks for a file that could not be used, to say what is wrong with it. */
  function explain(address) {
    var name = address.replace(/^.*\//, '').replace(/\?.*$/, '');
    var request = new XMLHttpRequest();
    request.onload = function () {
      var type = (request.getResponseHeader('content-type') || 'no type').replace(/;.*$/, '');
      if (request.status >= 400 || type === 'text/html') {
        say('The page cannot start: the server does not have the file ' + name + '.', true);
      } else if (/(java|ecma)script|css/.test(type)) {
        say('The page cannot start: the file ' + name + ' could not be loaded.', true);
      } else {
        say(
          'The page cannot start: the server sends the file ' +
            name +
            ' as ' +
            type +
            '. Browsers take .js files as text/javascript only, and .css files as text/css.',
          true
        );
      }
    };
    request.onerror = function () {
      say('The page cannot start: the server does not respond.', true);
    };
    request.open('GET', address);
    request.send();
  }

  /**
   * Once the page has begun, it tells of its errors itself. Extensions of the browser have errors too, which are no
   * concern of the page.
   */
  function isFatal(event) {
    var own =
      event.filename && event.filename.indexOf(location.origin + '/') === 0 && /\.js/.test(event.filename);
    return own && document.getElementById('waiting') !== null;
  }

  window.addEventListener(
    'error',
    function (event) {
      var source = event.target;
      if (source && source.tagName === 'SCRIPT') explain(source.src);
      else if (source && source.tagName === 'LINK' && source.rel === 'stylesheet') explain(source.href);
      else if (source === window && isFatal(event)) say('The page cannot start: ' + event.message, true);
    },
    true
  );

  if (location.protocol === 'file:') {
    say(
      'The page needs a server. Run “npm start” in the folder of the project, or put this folder on any web server.'
    );
  } else if (!isNewEnough) {
    say(
      'This browser is too old for the page, which needs Chrome 111, Edge 111, Firefox 126, Safari 16.4, or a newer one.'
    );
  }
})();
