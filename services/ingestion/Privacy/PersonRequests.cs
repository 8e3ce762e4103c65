using Ecom.Import.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;

namespace Ecom.Ingestion.Privacy;

/// <summary>Checks a privacy request, and derives the keys of its person.</summary>
internal static class PersonRequests
{
    /// <summary>Returns the request with its texts in the form in which they are stored.</summary>
    public static PersonRequest Clean(this PersonRequest request) => request with
    {
        CustomerId = CleanText.Clean(request.CustomerId),
        AnonymousId = CleanText.Clean(request.AnonymousId),
        Email = CleanText.Clean(request.Email),
        OrderId = CleanText.Clean(request.OrderId),
        Reference = CleanText.Clean(request.Reference),
    };

    /// <summary>Returns the id that is given, or the one derived from the address.</summary>
    public static string? GetId(this PersonRequest request) => request.CustomerId ?? request.AnonymousId
        ?? (request.Email is null ? null : DerivedIds.FromEmail(request.Email));

    /// <summary>Returns the keyed hashes by which the register finds the person.</summary>
    public static string[] GetHashes(this PersonRequest request, PersonalData personal) => request.Email is not null
        ? [.. CustomerKey.From(personal, request.Email, null, null).SelectMany(key => key.Hashes)]
        : [CustomerKey.HashId(personal, request.GetId() ?? $"order\n{request.OrderId}")];

    /// <summary>Returns the first invalid field and what is wrong with it, or null.</summary>
    public static FieldErrors? FindError(
        this PersonRequest request, PersonalData personal, DateTimeOffset now)
    {
        (string Name, string? Value, int MaxLength)[] fields =
        [
            ("customerId", request.CustomerId, CleanText.MaxIdLength),
            ("anonymousId", request.AnonymousId, CleanText.MaxIdLength),
            ("email", request.Email, PersonRequest.MaxEmailLength),
            ("orderId", request.OrderId, CleanText.MaxIdLength),
        ];
        if (Array.FindAll(fields, one => one.Value is not null) is not [var given])
        {
            return ("customerId", "Send exactly one of customerId, anonymousId, email and orderId.");
        }

        return given.Value!.Length > given.MaxLength ? (given.Name, $"Must have at most {given.MaxLength} characters.")
            : request.Email is not null && NamesNobody()
                ? ("email", "Must be a person's complete e-mail address, not a placeholder such as noemail@shop.com.")
            : request.Reference?.Length > AuditContext.MaxReasonLength
                ? ("reference", $"Must have at most {AuditContext.MaxReasonLength} characters.")
            : request.Email is not null && IsInReference(request.Email)
                ? ("reference", "Must not contain the e-mail address, because it is kept for ever.")
            : request.ReceivedAt > now.AddDays(1) ? ("receivedAt", "Must not be in the future.")
            : request.ReceivedAt < now.AddYears(-10) ? ("receivedAt", "Must be within the last ten years.")
            : null;

        bool NamesNobody() => request.GetId() is null || request.GetHashes(personal) is [];
        bool IsInReference(string text) =>
            (request.Reference ?? "").Contains(text, StringComparison.OrdinalIgnoreCase);
    }
}
