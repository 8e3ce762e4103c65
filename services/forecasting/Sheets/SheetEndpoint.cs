using Ecom.Hosting.Http;
using Ecom.Shops;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Forecasting.Sheets;

/// <summary>A request whose body is a sheet, with what its sender says about the format.</summary>
internal sealed record SheetRequest(
    HttpRequest Http,
    Shop Shop,
    TimeProvider Clock,
    [FromQuery(Name = "separator")] string? Separator = null,
    [FromQuery(Name = "dates")] string? Dates = null,
    [FromQuery(Name = "decimal")] string? DecimalSign = null,
    [FromQuery(Name = "ids")] string? Ids = null)
{
    /// <summary>Returns the name of whoever sent the sheet.</summary>
    public string GetSender() => ApiErrors.GetCallerName(Http.HttpContext.User);
}

/// <summary>Declares an endpoint that reads a spreadsheet.</summary>
internal static class SheetEndpoint
{
    /// <summary>Accepts the media types of sheets. The content decides how a file is read.</summary>
    public static RouteHandlerBuilder AcceptsSheet(this RouteHandlerBuilder endpoint) => endpoint
        .WithBodyLimit(BodyLimits.Bulk)
        .Accepts<string>(
            "text/csv",
            "text/tab-separated-values",
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
            "application/vnd.ms-excel",
            "application/octet-stream");
}
