namespace Ecom.Storage.Audit;

/// <summary>Someone else changed the subject after the caller had read it.</summary>
public sealed class EditConflictException(string actor)
    : Exception($"{actor} changed this after you opened it. Your change was not saved.");
