using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Events;

namespace Ecom.Ingestion.Privacy;

/// <summary>Lets the profiling service match the contacts of a mail tool, and record their unsubscribes.</summary>
internal static class ContactEndpoints
{
    public static void MapContacts(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/contacts").RequireScope(Scopes.Service).ExcludeFromDescription();
        group.MapPost("/matches", MatchAddresses).WithBodyLimit(BodyLimits.MiB);
        group.MapPost("/withdrawals", WithdrawConsents).WithBodyLimit(BodyLimits.MiB);
    }

    private static Task<List<AddressHolder>> MatchAddresses(
        string[] addresses, AddressHolderReader reader, CancellationToken cancellation) =>
        reader.FindAsync(addresses, cancellation);

    // Returns the number of accepted withdrawals. Those of erased customers are rejected.
    private static async Task<int> WithdrawConsents(
        Withdrawals request, LocalIntake intake, CancellationToken cancellation)
    {
        var events = Array.ConvertAll(request.Items ?? [], ReadOnlyMemory<byte> (one) =>
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    type = "identify",
                    userId = one.CustomerId,
                    traits = new { consents = new[] { new { one.Purpose, granted = false, one.At, request.Source } } },
                },
                JsonSerializerOptions.Web));
        return events is [] ? 0 : (await intake.WriteEventsAsync("destinations", events, cancellation)).Accepted;
    }

    private sealed record Withdrawals(string Source, Withdrawal[]? Items);

    private sealed record Withdrawal(string CustomerId, string Purpose, DateTimeOffset At);
}
