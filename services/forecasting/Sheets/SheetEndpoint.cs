using Ecom.Hosting.Http;

namespace Ecom.Forecasting.Sheets;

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
