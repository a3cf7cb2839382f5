// Runs under gjs: a WebKitGTK window with a lasting profile, which WebKit's WebDriver does not offer.
// Usage: gjs webkit-profile.js PROFILE PROXY. Each line of input is `{"open": URL}` or `{"evaluate": CODE}`, and gets one line of JSON.
imports.gi.versions.Gtk = '3.0';
imports.gi.versions.WebKit2 = '4.1';
const { Gio, GLib, Gtk, WebKit2 } = imports.gi;

Gtk.init(null);
const [profile, proxy] = ARGV;
const data = new WebKit2.WebsiteDataManager({ base_data_directory: profile, base_cache_directory: profile });
data.set_network_proxy_settings(WebKit2.NetworkProxyMode.CUSTOM, new WebKit2.NetworkProxySettings(proxy, null));

const view = WebKit2.WebView.new_with_context(WebKit2.WebContext.new_with_website_data_manager(data));
// The page asks before it is left with work that is in no file.
view.connect('script-dialog', (_view, dialog) => {
  dialog.confirm_set_confirmed(true);
  return true;
});
const frame = new Gtk.Window({ default_width: 1440, default_height: 900 });
frame.add(view);
frame.show_all();

const input = new Gio.DataInputStream({ base_stream: new Gio.UnixInputStream({ fd: 0 }) });

function answer(reply) {
  print(JSON.stringify(reply));
  readCommand();
}

function open(url) {
  const handler = view.connect('load-changed', (_view, event) => {
    if (event !== WebKit2.LoadEvent.FINISHED) return;
    view.disconnect(handler);
    answer({});
  });
  view.load_uri(url);
}

function evaluate(code) {
  view.call_async_javascript_function(`return JSON.stringify({ value: await ${code} })`, -1, null, null, null, null, (_view, result) => {
    try {
      answer(JSON.parse(view.call_async_javascript_function_finish(result).to_string()));
    } catch (error) {
      answer({ error: String(error) });
    }
  });
}

function readCommand() {
  input.read_line_async(GLib.PRIORITY_DEFAULT, null, (_input, result) => {
    const [line] = input.read_line_finish_utf8(result);
    if (line === null) return Gtk.main_quit();

    const command = JSON.parse(line);
    return command.open ? open(command.open) : evaluate(command.evaluate);
  });
}

answer({ value: `WebKitGTK ${WebKit2.get_major_version()}.${WebKit2.get_minor_version()}` });
Gtk.main();
