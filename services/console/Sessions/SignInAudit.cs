using Ecom.Hosting.Keys;
using Ecom.Storage.Audit;

namespace Ecom.Console.Sessions;

/// <summary>Supplies the audit context for sign-ins and password changes, which are not API operations.</summary>
internal sealed class SignInAudit(IServiceProvider services)
{
    /// <summary>It differs from the person's subject, so that a sign-in is not a conflicting edit.</summary>
    public static string GetSubject(string name) => $"sign-in:{name}";

    /// <summary>Sets the context until the calling async method returns.</summary>
    public void Begin(string action, string actor, bool isPerson = true) => AuditContext.Current = new AuditContext
    {
        Actor = actor,
        IsPerson = isPerson,
        Action = action,
        Scopes = [Scopes.Admin],
        Services = services,
    };
}
