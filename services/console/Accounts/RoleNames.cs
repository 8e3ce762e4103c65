using Ecom.Hosting.Keys;

namespace Ecom.Console.Accounts;

/// <summary>Names and explains the roles.</summary>
internal static class RoleNames
{
    public static string Join(IEnumerable<string> roles) => string.Join(", ", roles.Select(role => Get(role).Title));

    public static (string Title, string Description) Get(string role) => role switch
    {
        Roles.Viewer => ("Viewer", "Reads reports and plans, but sees no individual customer."),
        Roles.Fraud => ("Fraud analyst", "Decides cases, and writes and approves fraud rules."),
        Roles.Planner => ("Planner", "Orders stock, and plans promotions and prices."),
        Roles.Marketer => ("Marketer", "Finds customers, and builds and exports audiences."),
        Roles.Merchandiser => ("Merchandiser", "Controls recommendations and runs experiments."),
        Roles.Scientist => ("Data scientist", "Trains, promotes and rolls back models."),
        Roles.Ops => ("Operator", "Repairs the system, and exports and erases customers."),
        Roles.Support => ("Customer support", "Sees and searches names, addresses and phone numbers."),
        Roles.Admin => ("Administrator", "Does everything, and manages people, keys and settings."),
        _ => (role, ""),
    };
}
