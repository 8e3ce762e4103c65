using System.Text.Json.Serialization;

namespace Ecom.Console.SecondFactor;

/// <summary>What people need to sign in to the console.</summary>
/// <example>{"requireSecondFactor": false}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record SignInPolicy
{
    /// <summary>Whether a password needs an authenticator app too. Single sign-on and API keys are exempt.</summary>
    public required bool RequireSecondFactor { get; init; }
}
