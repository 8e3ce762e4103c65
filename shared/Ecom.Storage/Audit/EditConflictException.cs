namespace Ecom.Storage.Audit;

/// <summary>The subject was changed after the caller had read it.</summary>
public sealed class EditConflictException(string actor)
    : Exception($"{actor} changed this after you opened it. Your change was not saved.");
