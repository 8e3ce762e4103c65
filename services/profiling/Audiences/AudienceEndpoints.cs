using System.Security.Claims;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Profiling.Audiences.References;
using Ecom.Profiling.Audiences.Templates;
using Ecom.Profiling.Conditions;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Audiences;

/// <summary>The endpoints for previewing, saving and retiring audiences.</summary>
internal static class AudienceEndpoints
{
    internal const int MaxLimit = 1_000;
    private const int MaxListedPurposes = 20;

    public static void MapAudiences(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/audiences").WithTags("Audiences");
        group.MapGet("/fields", GetAudienceFields)
            .WithSummary("Lists the fields that conditions can use.")
            .RequireScope(Scopes.Read, Scopes.View);
        group.MapGet("/purposes", GetPurposes)
            .WithSummary("Returns the number of customers who have consented to each purpose.")
            .RequireScope(Scopes.Read, Scopes.View);
        group.MapPost("/preview", PreviewAudience)
            .WithParameter("countAll", "Also counts the matching customers regardless of their consent.")
            .WithSummary("Counts the customers who match a condition and returns a sample.")
            .RequireScope(Scopes.Read, Scopes.Marketing);
        group.MapPost("", PostAudience)
            .ProducesErrors(409)
            .WithSummary("Creates an audience whose members are updated automatically.")
            .RequireScope(Scopes.Ops, Scopes.Marketing).Audited();
        group.MapGet("", GetAudiences)
            .WithSummary("Lists audiences with their sizes.")
            .WithDescription("Pass retired=true to include retired audiences.")
            .RequireScope(Scopes.Read, Scopes.View);
        group.MapGet("/{id:guid}", GetAudience)
            .ProducesErrors(404)
            .WithSummary("Returns an audience.")
            .RequireScope(Scopes.Read, Scopes.View);
        group.MapPut("/{id:guid}", EditAudience)
            .ProducesErrors(404, 409)
            .WithSummary("Changes the name and condition of an audience.")
            .WithDescription(
                "The purpose and control share must stay the same. Customers enter and leave with the cause edit.")
            .RequireScope(Scopes.Ops, Scopes.Marketing).Audited();
        group.MapPost("/{id:guid}/retire", RetireAudience)
            .ProducesErrors(404, 409)
            .WithSummary("Retires an audience, unless another one refers to it.")
            .RequireScope(Scopes.Ops, Scopes.Marketing).Audited();
    }

    private static async Task<Ok<IReadOnlyList<FieldResponse>>> GetAudienceFields(
        AudienceStore store, CancellationToken cancellation)
    {
        var traits = await store.ReadTraitsAsync(cancellation);
        return TypedResults.Ok<IReadOnlyList<FieldResponse>>([
            .. new CustomerFields(traits).All.Concat(EventFunctions.Examples).Append(CustomerFields.ForInterest("Mugs"))
                .Append(DependencyStore.CreateField("Best customers"))
                .Append(CustomerFields.ForEvents(30, "Newsletter Signed Up")).Select(field =>
            new FieldResponse(field.Name, $"{field.Type}".ToLowerInvariant(), field.Text, field.Values))]);
    }

    private static Task<IReadOnlyDictionary<string, long>> GetPurposes(
        AudienceStore store, CancellationToken cancellation) => store.CountConsentsAsync(cancellation);

    private static async Task<Results<Ok<AudiencePreviewResponse>, ValidationProblem>> PreviewAudience(
        AudienceRequest request,
        AudienceStore store,
        AudienceScanStore scan,
        ShopValueReader values,
        CancellationToken cancellation,
        bool countAll = false)
    {
        var traits = await store.ReadTraitsAsync(cancellation);
        var others = await store.ReadGraphAsync(cancellation);
        var problems = request.Validate(traits, others, values.Currency, needsName: false, out var condition);
        if (condition is null)
        {
            return ApiErrors.Invalid(problems);
        }

        var found = await scan.CountAsync(condition.Fields, condition.Rule, condition.Purpose, countAll, cancellation);
        return TypedResults.Ok(new AudiencePreviewResponse
        {
            Size = found.Size,
            Consenting = found.Consenting,
            Matching = found.Matching,
            Sample = [.. found.Sample.Select(profile => AudienceMembers.From(profile, enteredAt: null))],
            Notes = await GetNotesAsync(
                condition, found.Size > 0 && found.Size == found.Consenting, store, values, cancellation),
        });
    }

    private static async Task<Results<Created<AudienceSaved>, ValidationProblem, ProblemHttpResult>> PostAudience(
        AudienceRequest request,
        AudienceStore store,
        ShopValueReader values,
        IOptions<ProfilingOptions> options,
        TimeProvider clock,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        var traits = await store.ReadTraitsAsync(cancellation);
        var others = await store.ReadGraphAsync(cancellation);
        var problems = request.Validate(traits, others, values.Currency, needsName: true, out var condition);
        if (condition is null)
        {
            return ApiErrors.Invalid(problems);
        }

        var now = clock.GetUtcNow();
        var audience = new Audience
        {
            AudienceId = Guid.CreateVersion7(now),
            Name = CleanText.Clean(request.Name)!,
            Purpose = condition.Purpose,
            Condition = condition.Text,
            ControlShare = request.ControlShare,
            CreatedBy = user.Identity?.Name ?? "",
            CreatedAt = now,
        };
        if (others.With(audience).FindProblem() is { } problem)
        {
            return ApiErrors.Invalid("condition", problem);
        }

        if (!await store.TryAddAsync(audience, options.Value.MaxAudiences, cancellation))
        {
            return ApiErrors.Conflict(
                "Not saved",
                $"Another audience is called \"{audience.Name}\", or the limit of "
                    + $"{options.Value.MaxAudiences} audiences is reached. Choose another name, or remove one.");
        }

        return TypedResults.Created(
            $"/v1/audiences/{audience.AudienceId}",
            new AudienceSaved(
                audience with { Condition = request.Condition! },
                await GetNotesAsync(condition, matchesAllToday: false, store, values, cancellation)));
    }

    private static async Task<Results<Ok<AudienceSaved>, ValidationProblem, ProblemHttpResult>> EditAudience(
        Guid id, AudienceRequest request, AudienceStore store, ShopValueReader values, CancellationToken cancellation)
    {
        if (await store.FindAsync(id, cancellation) is not { RetiredAt: null } audience)
        {
            return NotFound();
        }

        var traits = await store.ReadTraitsAsync(cancellation);
        var others = await store.ReadGraphAsync(cancellation);
        var problems = request.Validate(traits, others, values.Currency, needsName: true, out var condition);
        if (condition is null)
        {
            return ApiErrors.Invalid(problems);
        }

        // Members were exported for this purpose, and the comparison needs a control group that stays the same.
        if (condition.Purpose != audience.Purpose || request.ControlShare != audience.ControlShare)
        {
            return ApiErrors.Conflict("The purpose and the control group cannot change. Create a new audience.");
        }

        var edited = audience with { Name = CleanText.Clean(request.Name)!, Condition = condition.Text };
        if (others.With(edited).FindProblem() is { } problem)
        {
            return ApiErrors.Invalid("condition", problem);
        }

        return await store.TryUpdateAsync(edited, cancellation)
            ? TypedResults.Ok(new AudienceSaved(
                (await store.FindAsync(id, cancellation))!,
                await GetNotesAsync(condition, matchesAllToday: false, store, values, cancellation)))
            : ApiErrors.Conflict($"Another audience is called \"{edited.Name}\". Choose another name.");
    }

    private static async Task<Results<Ok<Api.Profiling.Page<Audience>>, ValidationProblem>> GetAudiences(
        AudienceStore store,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        int limit = 100,
        bool retired = false)
    {
        if (Paging.Validate(limit, MaxLimit) is { Count: > 0 } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var after = Guid.Empty;
        if (!string.IsNullOrEmpty(paging.Cursor) && !Guid.TryParse(paging.Cursor, out after))
        {
            return ApiErrors.Invalid("cursor", "Must be a value of next.");
        }

        var found = await store.ListAsync(after, limit, retired, cancellation);
        return TypedResults.Ok(
            new Api.Profiling.Page<Audience>(found, paging.LinkNext(found, limit, one => one.AudienceId)));
    }

    private static async Task<Results<Ok<Audience>, ProblemHttpResult>> GetAudience(
        Guid id, AudienceStore store, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { } audience ? TypedResults.Ok(audience) : NotFound();

    private static async Task<Results<Ok<Audience>, ProblemHttpResult>> RetireAudience(
        Guid id, AudienceStore store, TimeProvider clock, CancellationToken cancellation)
    {
        if ((await store.ReadGraphAsync(cancellation)).Without(id).FindProblem() is { } problem)
        {
            return ApiErrors.Conflict(problem);
        }

        await store.RetireAsync(id, clock.GetUtcNow(), cancellation);
        return await GetAudience(id, store, cancellation);
    }

    private static async Task<IReadOnlyList<string>> GetNotesAsync(
        CheckedCondition condition,
        bool matchesAllToday,
        AudienceStore store,
        ShopValueReader values,
        CancellationToken cancellation)
    {
        var notes = new List<string>();
        if (condition.MatchesEverybody)
        {
            notes.Add($"It matches everyone who consented to \"{condition.Purpose}\", whatever they do.");
        }
        else if (matchesAllToday)
        {
            notes.Add($"Today it matches everyone who consented to \"{condition.Purpose}\".");
        }

        notes.AddRange(await values.FindMissingAsync(condition, cancellation));
        notes.AddRange(await store.CheckEventsAsync(condition.Text, cancellation));
        foreach (var (measure, measureName) in Measure.FindAll(condition.Text))
        {
            if (measure.StartsWith("events_", StringComparison.Ordinal)
                && !await store.HasEventAsync(measureName, cancellation))
            {
                notes.Add(StandardEvents.Find(measureName)?.Kind is nameof(PaymentAttempted) or nameof(PaymentDisputed)
                    ? $"Audiences cannot count \"{measureName}\": profiling receives no payments, so it is always 0."
                    : $"No event \"{measureName}\" was received in the last year: names must match exactly.");
            }
            else if (measure == CustomerFields.Interest && !await store.IsSoldAsync(measureName, cancellation))
            {
                notes.Add($"No product has the category or brand \"{measureName}\": names must match exactly.");
            }
        }

        var segments = ConditionValues.GetConstants(condition.Rule, "segment").OfType<TextLiteral>();
        foreach (var segment in await store.FindEmptySegmentsAsync(segments.Select(one => one.Value), cancellation))
        {
            notes.Add($"No customer is in the segment \"{segment}\" at the moment.");
        }

        notes.AddRange(ValueHints.Find(condition.Fields, condition.Rule));
        var consents = await store.CountConsentsAsync(cancellation);
        if (!consents.ContainsKey(condition.Purpose))
        {
            notes.Add(consents.Count == 0
                ? "Nobody has consented to anything yet: send consents with identify events."
                : $"Nobody has consented to \"{condition.Purpose}\". Purposes with consent: "
                    + $"{string.Join(", ", consents.Keys.Take(MaxListedPurposes))}.");
        }

        return notes;
    }

    internal static ProblemHttpResult NotFound() => ApiErrors.NotFound(
        "No such audience", "GET /v1/audiences lists the active ones.");
}
