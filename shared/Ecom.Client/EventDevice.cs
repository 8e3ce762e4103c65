namespace Ecom.Client;

/// <summary>A device.</summary>
/// <param name="Id">The device id, 1–100 characters.</param>
public sealed record EventDevice(string Id);
