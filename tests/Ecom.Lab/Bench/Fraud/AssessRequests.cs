using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Payments;

namespace Ecom.Lab.Bench.Fraud;

/// <summary>Sends assessment requests over persistent connections, as a checkout does.</summary>
internal sealed class AssessRequests : IDisposable
{
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private readonly Uri _address;
    private readonly string _key;
    private readonly HttpLane[] _lanes;
    private long _responses;

    private AssessRequests(Uri address, string key, HttpLane[] lanes) =>
        (_address, _key, _lanes) = (address, key, lanes);

    /// <summary>The number of responses received.</summary>
    public long Responses => Interlocked.Read(ref _responses);

    public static async Task<AssessRequests> OpenAsync(
        Uri address, string key, int lanes, CancellationToken cancellation)
    {
        var connections = new HttpLane[lanes];
        for (var lane = 0; lane < lanes; lane++)
        {
            connections[lane] = await HttpLane.ConnectAsync(address, cancellation);
        }

        return new AssessRequests(address, key, connections);
    }

    /// <summary>Sends requests at a fixed rate.</summary>
    public Task<LoadRun> RunAsync(
        PaymentStream stream,
        char part,
        double perSecond,
        TimeSpan duration,
        CancellationToken cancellation) =>
        new OpenLoop(_lanes.Length).RunAsync(
            perSecond,
            duration,
            (lane, number, stopped) =>
                SendAsync(lane, stream.Next(part, number, TimeProvider.System.GetUtcNow()), stopped),
            cancellation);

    /// <summary>Requests one decision on one connection.</summary>
    public async Task SendAsync(int lane, PaymentAttempted payment, CancellationToken cancellation)
    {
        await _lanes[lane].SendAsync(HttpLane.Post(_address, "/v1/assess", _key, Serialize(payment)), cancellation);
        Interlocked.Increment(ref _responses);
    }

    public void Dispose() => Array.ForEach(_lanes, lane => lane.Dispose());

    private static byte[] Serialize(PaymentAttempted payment) => JsonSerializer.SerializeToUtf8Bytes(
        new
        {
            payment.PaymentId,
            payment.OrderId,
            payment.CustomerId,
            payment.Amount.Amount,
            payment.Amount.Currency,
            payment.CardHash,
            payment.CardScheme,
            payment.CardCountry,
            payment.Source.IpHash,
            payment.Source.IpNetworkHash,
            payment.Source.IpCountry,
            payment.Source.DeviceId,
            payment.Source.SessionId,
            payment.EmailHash,
            payment.EmailDomain,
            payment.BillingCountry,
            payment.ShippingCountry,
            payment.BillingAddressHash,
            payment.ShippingAddressHash,
            payment.TerminalId,
            payment.AttemptedAt,
        },
        _json);
}
