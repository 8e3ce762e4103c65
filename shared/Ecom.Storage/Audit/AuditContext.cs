using System.Globalization;
using Ecom.Hosting.Keys;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Storage.Audit;

/// <summary>Who is making the current change, and why. It flows from the request to the code that stores it.</summary>
public sealed record AuditContext
{
    /// <summary>The request header with the reason for a change, percent-encoded.</summary>
    public const string ReasonHeader = "X-Audit-Reason";

    /// <summary>The request header with the time at which the caller read what it changes.</summary>
    public const string ReadAtHeader = "X-Read-At";

    /// <summary>The maximum length of a reason.</summary>
    public const int MaxReasonLength = 1_000;

    private const string CustomerPrefix = "customer:";

    private static readonly AsyncLocal<AuditContext?> _current = new();

    /// <summary>The context of the running change, or null in jobs, consumers and unaudited requests.</summary>
    public static AuditContext? Current { get => _current.Value; set => _current.Value = value; }

    /// <summary>A person's e-mail address, or the name of a key.</summary>
    public required string Actor { get; init; }

    /// <summary>Whether the actor is a person.</summary>
    public required bool IsPerson { get; init; }

    /// <summary>The id of the API operation.</summary>
    public required string Action { get; init; }

    /// <summary>The scopes that may read the record.</summary>
    public required string[] Scopes { get; init; }

    /// <summary>The services of the application.</summary>
    public required IServiceProvider Services { get; init; }

    /// <summary>The reason that the request gave.</summary>
    public string? Reason { get; init; }

    /// <summary>If set, the change is rejected when its subject has changed since then.</summary>
    public DateTimeOffset? ReadAt { get; init; }

    /// <summary>The subjects that were checked for conflicts, so that a request's own records are none.</summary>
    internal HashSet<string> CheckedSubjects { get; } = [];

    /// <summary>Hashes the id in a customer subject, because records outlive erasure.</summary>
    internal static string GetStoredSubject(string subject, PersonalData personal) =>
        subject.StartsWith(CustomerPrefix, StringComparison.Ordinal)
            ? CustomerPrefix + personal.Hash(
                PersonalKind.Customer, CleanText.ForLookup(subject[CustomerPrefix.Length..]))
            : subject;

    /// <summary>The middleware that sets the context for audited operations.</summary>
    internal static Task FlowAsync(HttpContext context, RequestDelegate next) =>
        context.GetEndpoint()?.Metadata is { } metadata && metadata.GetMetadata<AuditedOperation>() is not null
            ? RunAsync(context, metadata, next)
            : next(context);

    private static async Task RunAsync(HttpContext context, EndpointMetadataCollection metadata, RequestDelegate next)
    {
        Current = new AuditContext
        {
            Actor = context.User.Identity!.Name!,
            IsPerson = context.User.IsPerson(),
            Action = metadata.GetRequiredMetadata<IEndpointNameMetadata>().EndpointName,
            Scopes = Hosting.Keys.Scopes.GetRequired(metadata),
            Services = context.RequestServices,
            Reason = ReadReason(context.Request.Headers[ReasonHeader]),
            ReadAt = ReadTime(context.Request.Headers[ReadAtHeader]),
        };
        await next(context);
    }

    private static string? ReadReason(string? header) =>
        string.IsNullOrWhiteSpace(header) ? null
        : Uri.UnescapeDataString(header) is { Length: <= MaxReasonLength } reason ? reason
        : throw new BadHttpRequestException($"The reason may have at most {MaxReasonLength} characters.");

    private static DateTimeOffset? ReadTime(string? header) =>
        header is null ? null
        : DateTimeOffset.TryParse(header, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time.ToUniversalTime()
        : throw new BadHttpRequestException($"{ReadAtHeader} must be a time such as 2026-03-01T09:30:00Z.");
}
