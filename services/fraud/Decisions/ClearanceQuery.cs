using Dapper;
using Ecom.Contracts.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>Loads the reasons that the team has cleared for the buyers of pending payments.</summary>
internal static class ClearanceQuery
{
    public static void Add(NpgsqlBatch batch, IReadOnlyList<PendingPayment> round, DateTimeOffset now) => batch.Add(
        """
        select holder, card_hash, devices, addresses, reasons, max_amount from clearances
        where holder = any($1) and coalesce(ended_at is null and expires_at > $2, false)
        """,
        new NpgsqlParameter<string[]> { TypedValue = [.. round.SelectMany(one => GetHolders(one.Payment))] },
        new NpgsqlParameter<DateTime> { TypedValue = now.UtcDateTime });

    public static async Task ReadAsync(
        NpgsqlDataReader reader, IReadOnlyList<PendingPayment> round, CancellationToken cancellation)
    {
        var rows = new List<Row>();
        while (await reader.ReadAsync(cancellation))
        {
            rows.Add(reader.GetRowParser<Row>()(reader));
        }

        foreach (var pending in round)
        {
            pending.ClearedReasons = rows.Count == 0 || pending.Payment.Backfill
                ? []
                : [.. rows.Where(row => row.Covers(pending.Payment)).SelectMany(row => row.Reasons).Distinct()];
        }
    }

    /// <summary>Returns the keys that identify a buyer, best first. A guest's clearance survives signing up.</summary>
    public static string[] GetHolders(PaymentAttempted payment)
    {
        return Keys(("customer", payment.CustomerId), ("email", payment.MailboxHash), ("email", payment.EmailHash))
            ?? Keys(("device", payment.Source.DeviceId), ("visitor", payment.AnonymousId))
            ?? Keys(("card", payment.CardHash))
            ?? [];

        static string[]? Keys(params (string Kind, string? Id)[] ids) =>
            ids.Where(one => one.Id is not null).Select(one => $"{one.Kind}:{one.Id}").ToArray() is [_, ..] keys
                ? keys
                : null;
    }

    public static string? GetAddress(PaymentAttempted payment) =>
        payment.NormalizedShippingAddressHash ?? payment.ShippingAddressHash;

    private sealed record Row
    {
        public required string Holder { get; init; }

        public required string? CardHash { get; init; }

        public required string[] Devices { get; init; }

        public required string[] Addresses { get; init; }

        public required string[] Reasons { get; init; }

        public required long MaxAmount { get; init; }

        public bool Covers(PaymentAttempted payment) =>
            CardHash == payment.CardHash && payment.Amount.BaseAmount <= MaxAmount
            && GetHolders(payment).Contains(Holder)
            && IsFamiliar(payment.Source.DeviceId, GetAddress(payment));

        // Without the cleared device or address, it may be someone who has taken over the account.
        private bool IsFamiliar(string? device, string? address)
        {
            var isClearedDevice = device is not null && Devices.Contains(device);
            var isClearedAddress = address is not null && Addresses.Contains(address);
            var hasNothingToCompare = device is null && address is null && Devices is [] && Addresses is [];
            return isClearedDevice || isClearedAddress || hasNothingToCompare;
        }
    }
}
