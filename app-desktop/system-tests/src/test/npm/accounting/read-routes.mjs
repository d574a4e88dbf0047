// Calls every GET route that the management API's OpenAPI document lists. Cluster.request fails on a 5xx.

const STATION_PARAMETERS = ["name", "station", "station_name", "group", "id", "message_id", "clientId"];

export class ReadRoutes {
  static async of(cluster) {
    const { paths } = (await cluster.request("GET", "/openapi.json")).json;
    const routes = Object.entries(paths)
      .filter(([, methods]) => methods.get)
      .map(([path, methods]) => ({ path, parameters: methods.get.parameters ?? [] }));
    return new ReadRoutes(cluster, routes);
  }

  constructor(cluster, routes) {
    this.cluster = cluster;
    const isAboutAStation = (route) => !/\/(users|schemas|connections|jobs)\b/.test(route.path)
      && route.parameters.some((parameter) => parameter.required && STATION_PARAMETERS.includes(parameter.name));
    this.ofStation = routes.filter(isAboutAStation);
    this.ofCluster = routes.filter((route) => !isAboutAStation(route));
  }

  /** `values` has the parameters by name; any other required one is 1. */
  async call(routes, values) {
    for (const { path, parameters } of routes) {
      const valueOf = (name) => encodeURIComponent(values[name] ?? 1);
      const query = parameters
        .filter((parameter) => parameter.in === "query" && parameter.required)
        .map(({ name }) => `${name}=${valueOf(name)}`);
      await this.cluster.request("GET", `${path.replace(/\{(\w+)\}/g, (_, name) => valueOf(name))}?${query.join("&")}`);
    }
  }
}
