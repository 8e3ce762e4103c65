using System.CommandLine;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom people</c></summary>
internal static class PeopleCommand
{
    public static Command Create()
    {
        var link = new Command("link", "Prints a link that signs in as an administrator. It works once, for an hour.");
        link.SetAction(async (_, cancellation) =>
        {
            using var client = new SystemClient(Installation.Resolve());
            Terminal.Write($"{await SignInLink.CreateAsync(client, cancellation)}");
        });
        return new Command("people", "Gives access to the console.") { link };
    }
}
