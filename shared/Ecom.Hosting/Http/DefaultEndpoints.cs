using Microsoft.AspNetCore.Builder;

namespace Ecom.Hosting.Http;

/// <summary>Endpoints that a library adds to every service that uses it. Register it as a singleton.</summary>
/// <param name="Map">Called by <c>MapServiceDefaults</c>.</param>
public sealed record DefaultEndpoints(Action<WebApplication> Map);
