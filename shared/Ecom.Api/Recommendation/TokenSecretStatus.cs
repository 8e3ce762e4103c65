namespace Ecom.Api.Recommendation;

/// <summary>The state of the secret for customer tokens.</summary>
/// <param name="CreatedAt">When it was created, or null if there is none.</param>
/// <param name="PreviousExpiresAt">When the previous secret stops working, or null if none still works.</param>
public sealed record TokenSecretStatus(DateTimeOffset? CreatedAt, DateTimeOffset? PreviousExpiresAt);

/// <summary>A new secret for customer tokens.</summary>
/// <param name="Secret">The key of the HMAC. Use the whole text, and keep it on your server.</param>
public sealed record CreatedTokenSecret(string Secret);
