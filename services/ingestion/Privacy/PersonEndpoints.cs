using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Import.Customers;
using Ecom.Ingestion.Customers;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;

namespace Ecom.Ingestion.Privacy;

/// <summary>Finds, exports, erases and reinstates a customer or guest in all services.</summary>
internal sealed class PersonEndpoints(
    PersonReader people,
    PersonScopeStore scopes,
    PersonExporter exporter,
    CustomerDataStore customers,
    RequestStore requests,
    ReinstatementStore reinstatements,
    PersonalData personal,
    TimeProvider clock)
{
    public void Map(IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/privacy").RequireScope(Scopes.Privacy).WithTags("Privacy")
            .AddEndpointFilter(ValidateAsync);
        group.MapPost("/search", SearchPeople).Produces<PersonSearchResult>()
            .WithSummary("Finds customers, guests and their privacy requests by an id, address or order number.");
        group.MapPost("/exports", ExportPerson).Audited()
            .Produces<PersonExport>().ProducesErrors(404, 409, 503)
            .WithSummary("Exports a person's data from every service.")
            .WithDescription("If a service is unavailable, the request fails and names it.");
        group.MapPost("/erasures/preview", PreviewErasure)
            .Produces<ErasurePreview>().ProducesErrors(404, 409)
            .WithSummary("Returns a person's open fraud cases, and what a legal hold would keep.");
        group.MapPost("/erasures", ErasePerson).Audited()
            .Produces<PrivacyRequest>(StatusCodes.Status202Accepted).ProducesErrors(404, 409, 503)
            .WithSummary("Erases a person in every service and destination.")
            .WithDescription("If the person has been erased already, the response is the earlier request.");
        group.MapPost("/reinstatements", ReinstatePerson).Audited()
            .Produces<PrivacyRequest>(StatusCodes.Status202Accepted).ProducesErrors(404)
            .WithSummary("Lets an erased person start again under the same ids and e-mail address.")
            .WithDescription("Events from before the erasure are still rejected.");
    }

    private static IResult Accepted(PrivacyRequest request) =>
        Results.Accepted($"{RequestEndpoints.Path}/{request.Id}", request);

    private static IResult Unknown() => ApiErrors.NotFound(
        "No such person",
        "No data is stored under this id, address or order number. Check its spelling. The person may also "
            + "have been erased.");

    private static IResult? FindOutage(ServiceReply<object>[] replies, string title) =>
        replies.Where(one => one.Error is not null).Select(one => $"{one.Service}: {one.Error}").ToArray()
            is [_, ..] errors
            ? ApiErrors.Unavailable(title, $"{string.Join(' ', errors)} Try again later.")
            : null;

    private async ValueTask<object?> ValidateAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        if (context.Arguments[0] is not PersonRequest request)
        {
            return await next(context);
        }

        context.Arguments[0] = request = request.Clean();
        if (request.FindError(personal, clock.GetUtcNow()) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        if (request.Reference is { } reference && AuditContext.Current is { } audit)
        {
            AuditContext.Current = audit with { Reason = reference };
        }

        return await next(context);
    }

    private async Task<IResult> SearchPeople(PersonSearch search, CancellationToken cancellation)
    {
        if (CleanText.Clean(search.Text) is not { Length: <= PersonRequest.MaxEmailLength } text)
        {
            return ApiErrors.Invalid("text", $"Must have 1 to {PersonRequest.MaxEmailLength} characters.");
        }

        var byId = new PersonRequest { CustomerId = text };
        string[] orders = [text, text.StartsWith('#') ? text[1..] : $"#{text}"];
        PersonRequest[] readings =
        [
            new() { Email = text.Replace("mailto:", "", StringComparison.OrdinalIgnoreCase) }, byId,
            .. orders.Union(orders.Select(id => id.ToUpperInvariant()))
                .Select(id => new PersonRequest { OrderId = id }),
        ];
        var (matches, hashes) = (new List<FoundPerson>(), new List<string>());
        PersonRequest? erased = null;
        foreach (var reading in readings.Where(one => one.FindError(personal, clock.GetUtcNow()) is null))
        {
            matches.AddRange(await people.FindAsync(reading, cancellation));
            hashes.AddRange(reading.GetHashes(personal));
            erased ??= await reinstatements.IsErasedAsync(GetIds(reading), reading.GetHashes(personal), cancellation)
                ? reading
                : null;
        }

        if (matches is [] && erased is null && text.Length <= CleanText.MaxIdLength
            && await CheckOtherServicesAsync(new(text), cancellation) is null)
        {
            matches.Add(new(text, "id", false, byId, new(text)));
        }

        if (matches is [] && erased is null && readings[0].FindError(personal, clock.GetUtcNow()) is null
            && await CheckErasableAsync(CreateKey(readings[0]), cancellation) is null)
        {
            matches.Add(new(null, "address", false, readings[0], CreateKey(readings[0])));
        }

        // One person's id can be another's order number.
        matches = [.. matches.DistinctBy(match => match.CustomerId ?? match.Key.Id)];
        var isAmbiguous = matches.Count(match => !match.NeedsCheck) > 1;
        return Results.Ok(new PersonSearchResult(
            matches.ConvertAll(one => new PersonMatch(
                one.CustomerId, one.MatchedBy, one.NeedsCheck || one.MayBeTyped || isAmbiguous, one.Request)),
            erased,
            await requests.FindAsync([.. hashes], cancellation)));
    }

    private Task<IResult> ExportPerson(PersonRequest request, CancellationToken cancellation) => WithPersonAsync(
        request,
        async (key, isKnown) =>
        {
            var scope = await scopes.ReadAsync(key, cancellation);
            var replies = await exporter.CollectAsync(scope, cancellation);
            var outage = FindOutage(replies, "The export would be incomplete");
            if (!isKnown && replies.All(one => one.Items.Count == 0))
            {
                return outage ?? await FindHoldAsync(key, cancellation) ?? Unknown();
            }

            var confirmations = Array.ConvertAll(
                replies, one => new Confirmation(one.Service, one.Error is null ? clock.GetUtcNow() : null, one.Error));
            var entry = await requests.AddExportAsync(scope, confirmations, request.ReceivedAt, cancellation);
            var documents = replies.ToDictionary(one => one.Service, one => one.Items);
            return outage ?? Results.Ok(new PersonExport(
                entry.Id, entry.RequestedAt, scope.CustomerId, ExportSummary.Write(documents), documents));
        },
        cancellation);

    private Task<IResult> PreviewErasure(PersonRequest request, CancellationToken cancellation) => WithPersonAsync(
        request,
        async (key, isKnown) => (isKnown ? null : await CheckErasableAsync(key, cancellation))
            ?? Results.Ok(await exporter.PreviewAsync(await scopes.ReadAsync(key, cancellation), cancellation)),
        cancellation);

    private Task<IResult> ErasePerson(PersonRequest request, CancellationToken cancellation) => WithPersonAsync(
        request,
        async (key, isKnown) =>
        {
            if (AuditContext.Current is { IsPerson: true, Reason: null })
            {
                return ApiErrors.Invalid("reference", "Give a reference, such as a ticket number.");
            }

            var refusal = isKnown ? null
                : await reinstatements.FindErasuresAsync(key.Hashes, cancellation) is not [var earlier, ..]
                    ? await CheckErasableAsync(key, cancellation)
                : await requests.FindAsync(key.Hashes, cancellation) is [{ Kind: PrivacyRequest.Reinstatement }, ..]
                    ? null
                : Accepted(earlier);
            if (refusal is not null)
            {
                return refusal;
            }

            var erasure = await customers.EraseAsync(key, request.ReceivedAt, isFollowUp: false, cancellation);
            return await requests.ReadAsync(erasure.EventId, cancellation) is { } entry ? Accepted(entry) : Unknown();
        },
        cancellation);

    private async Task<IResult> ReinstatePerson(PersonRequest request, CancellationToken cancellation) =>
        await reinstatements.RequestAsync(
            GetIds(request), request.GetHashes(personal), request.ReceivedAt, cancellation) is { } entry
            ? Accepted(entry)
            : ApiErrors.NotFound(
                "No such erased person",
                "Nobody is erased under this id or address. They may have been reinstated already.");

    private static string[] GetIds(PersonRequest request) => request.GetId() is { } id ? [id] : [];

    // Fraud exports a hold only by an id, which the register has forgotten.
    private async Task<IResult?> FindHoldAsync(PersonKey key, CancellationToken cancellation) =>
        (await requests.FindAsync(key.Hashes, cancellation)).Find(one => one.LegalHold?.Until > clock.GetUtcNow())
            is { } erasure
            ? ApiErrors.NotFound(
                "This person has been erased",
                $"The erasure {erasure.Id} kept payments under a legal hold. Unless it has been released, "
                    + "export it by the customerId or anonymousId, or find it under Settings > Privacy > Legal holds.")
            : null;

    // A person who is not in the log may still be known to fraud's checkout API, or from events that have expired.
    private async Task<IResult?> CheckOtherServicesAsync(PersonKey key, CancellationToken cancellation)
    {
        var replies = await exporter.CollectAsync(await scopes.ReadAsync(key, cancellation), cancellation);
        return replies.Any(one => one.Items.Count > 0)
            ? null
            : FindOutage(replies, "No available service knows this person") ?? Unknown();
    }

    private async Task<IResult?> CheckErasableAsync(PersonKey key, CancellationToken cancellation) =>
        key.Address is not null && await exporter.HasMailToolsAsync(key.Id, cancellation)
            ? null
            : await CheckOtherServicesAsync(key, cancellation);

    private PersonKey CreateKey(PersonRequest request)
    {
        var hashes = request.GetHashes(personal);
        return new PersonKey(request.GetId() ?? $"guest-{hashes[0]}") { Hashes = hashes, Address = request.Email };
    }

    // Calls the handler with the one person whom the request means, and with whether ingestion knows them.
    private async Task<IResult> WithPersonAsync(
        PersonRequest request, Func<PersonKey, bool, Task<IResult>> handle, CancellationToken cancellation)
    {
        var matches = await people.FindAsync(request, cancellation);
        if (matches is [])
        {
            return await handle(CreateKey(request), false);
        }

        var choices = matches.Select(one => one.CustomerId is { } id ? $"the customerId {id}" : "\"guest\": true");
        var match = !request.Guest ? matches.Find(one => !one.NeedsCheck)
            : matches.Find(one => DerivedIds.IsTyped(one.CustomerId)) ?? matches.Find(one => one.CustomerId is null);
        return match is not null
            ? await handle(match.Key with { Address = request.Email }, true)
            : ApiErrors.Conflict(
                "This could be someone else", $"Check who has asked, and then send {string.Join(" or ", choices)}.");
    }
}

/// <summary>A search for a person.</summary>
/// <example>{"text": "ann@example.com"}</example>
internal sealed record PersonSearch
{
    /// <summary>A complete customer id, browser id, e-mail address or order number.</summary>
    [Required]
    public string? Text { get; init; }
}

/// <summary>Everything that Ecom stores about a person.</summary>
/// <param name="RequestId">The export's id in the register.</param>
/// <param name="ExportedAt">When the data was read.</param>
/// <param name="CustomerId">The customer's current id. A guest has their browser's id or a generated one.</param>
/// <param name="Summary">The main facts as plain text, for the person to read.</param>
/// <param name="Services">The documents of each service. A list is empty if its service stores nothing.</param>
internal sealed record PersonExport(
    Guid RequestId,
    DateTimeOffset ExportedAt,
    string CustomerId,
    string Summary,
    IReadOnlyDictionary<string, IReadOnlyList<object>> Services);
