using System.ComponentModel;
using System.Security.Claims;
using Ecom.Console.Accounts;
using Ecom.Console.Notifications;
using Ecom.Console.Sessions;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Console.People;

/// <summary>Lets administrators manage who can sign in to the console.</summary>
internal static class PeopleEndpoints
{
    private const string EmailDescription = "The person's e-mail address.";

    public static void MapPeople(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/v1").WithTags("People").RequireScope(Scopes.Admin);
        api.MapGet("/people", ListPeople)
            .WithParameter("sort", PersonStore.SortFields.Description)
            .WithSummary("Lists the people who use the console.");
        api.MapPost("/people", InvitePerson).Audited().ProducesErrors(409)
            .WithSummary("Invites a person.")
            .WithDescription("Unless `emailed` is true, pass the link on yourself. It works once, within seven days.");
        api.MapPatch("/people/{email}", ChangePerson).Audited().ProducesErrors(404, 409)
            .WithSummary("Changes a person's roles, or disables or enables the person.");
        api.MapDelete("/people/{email}", RemovePerson).Audited().ProducesErrors(404, 409)
            .WithSummary("Removes a person. Their audit records stay.");
        api.MapPost("/people/{email}/password-links", CreatePasswordLink)
            .Audited().ProducesErrors(404, 409)
            .WithSummary("Creates a new invitation, or a link that resets a password.")
            .WithDescription("It replaces the person's previous link. The password works until the link is used.");
        api.MapPost("/sign-in-links", CreateSignInLink).Audited()
            .WithSummary("Creates a link that signs in to the console with the rights of the key in X-Api-Key.")
            .WithDescription("It works once, within an hour.");
    }

    private static async Task<Results<Ok<IReadOnlyList<Person>>, ValidationProblem>> ListPeople(
        PersonStore store,
        [Description("A part of the e-mail address.")] string? search,
        [Description("Returns only the people with this role.")] string? role,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string sort = "email",
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        if (role is not null && ValidateRoles([role], nameof(role)) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var (people, total) = await store.ListAsync(search ?? "", role, sort, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(people, limit));
    }

    private static async Task<Results<Ok<OneTimeLink>, ValidationProblem, ProblemHttpResult>> InvitePerson(
        InvitationRequest request, PersonStore store, PasswordMailStore mail, CancellationToken cancellation)
    {
        if (!Account.IsEmail(request.Email))
        {
            return ApiErrors.Invalid(
                "email", $"Must be an address like ann@shop.example, of at most {Account.MaxEmailLength} characters.");
        }

        if (ValidateRoles(request.Roles ?? []) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var account = new Account
        {
            Email = Account.Normalize(request.Email),
            Roles = [.. Roles.All.Intersect(request.Roles!)],
        };
        return await store.InviteAsync(account, cancellation) is { } link
            ? TypedResults.Ok(await mail.AddAsync(account, link, cancellation))
            : ApiErrors.Conflict($"{account.Email} already has an account or an invitation.");
    }

    private static async Task<Results<NoContent, ValidationProblem, ProblemHttpResult>> ChangePerson(
        [Description(EmailDescription)] string email,
        PersonChange change,
        ClaimsPrincipal caller,
        PersonStore store,
        CancellationToken cancellation) =>
        change.Roles is not null && ValidateRoles(change.Roles) is { } problem
            ? ApiErrors.Invalid(problem)
            : Respond(await store.ChangeAsync(email, change, keepAdministrator: caller.IsPerson(), cancellation));

    private static async Task<Results<NoContent, ValidationProblem, ProblemHttpResult>> RemovePerson(
        [Description(EmailDescription)] string email,
        ClaimsPrincipal caller,
        PersonStore store,
        CancellationToken cancellation) =>
        Respond(await store.ChangeAsync(email, null, keepAdministrator: caller.IsPerson(), cancellation));

    private static async Task<Results<Ok<OneTimeLink>, ProblemHttpResult>> CreatePasswordLink(
        [Description(EmailDescription)] string email,
        PersonStore store,
        OneTimeLinkStore links,
        PasswordMailStore mail,
        CancellationToken cancellation) => await store.FindAsync(email, cancellation) switch
        {
            null => NotFound(),
            { ExternalId: not null } => ApiErrors.Conflict("This person uses single sign-on, and has no password."),
            { Disabled: true } => ApiErrors.Conflict("This person is disabled. Enable them first."),
            var account => TypedResults.Ok(await mail.AddAsync(
                account, await links.CreateAsync(account.Subject, account.Email, null, cancellation), cancellation)),
        };

    private static async Task<Results<Ok<OneTimeLink>, ValidationProblem>> CreateSignInLink(
        HttpRequest request, ApiKeys keys, OneTimeLinkStore links, CancellationToken cancellation) =>
        keys.Find(request.Headers["X-Api-Key"].ToString()) is { } key
            ? TypedResults.Ok(await links.CreateAsync(SignInAudit.GetSubject(key.Client), null, key.Hash, cancellation))
            : ApiErrors.Invalid("X-Api-Key", "Must be the key with which the link signs in.");

    private static FieldErrors? ValidateRoles(string[] roles, string field = "roles") =>
        roles.Length == 0 ? (field, "Choose at least one role.")
        : roles.Except(Roles.All).Any() ? (field, $"Known roles are {string.Join(", ", Roles.All)}.")
        : null;

    private static Results<NoContent, ValidationProblem, ProblemHttpResult> Respond(ChangeResult result) =>
        result switch
        {
            ChangeResult.NotFound => NotFound(),
            ChangeResult.LastAdministrator => ApiErrors.Conflict(
                "This is the last administrator who can sign in. Make someone else an administrator first."),
            ChangeResult.RolesFromProvider => ApiErrors.Conflict(
                "This person uses single sign-on. Change their groups at the identity provider instead."),
            _ => TypedResults.NoContent(),
        };

    private static ProblemHttpResult NotFound() => ApiErrors.NotListed("person", "/v1/people");
}
