// JupyterLab loads an extension as a Module Federation container. This one serves plain modules, so nothing is built.
{
  const address = document.currentScript.src;
  document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: new URL("style.css", address) }));
  let shared;
  const loadPackage = async name => (await Object.values(shared[`@jupyterlab/${name}`])[0].get())();
  (window._JUPYTERLAB ??= {})["lab-workplace"] = {
    init(scope) { shared = scope; },
    async get(module) {
      const { createPlugin } = await import(new URL(module, address));
      const plugin = await createPlugin(loadPackage);
      return () => plugin;
    },
  };
}
