namespace Ecom.Profiling.Storage;

/// <summary>Which marks make a profile due.</summary>
internal enum DueMarks
{
    /// <summary>What customers did or did not do, but for visits; and not what concerns all.</summary>
    News,

    /// <summary>The same with visits.</summary>
    NewsAndVisits,

    /// <summary>All but visits and imports.</summary>
    AllButVisitsAndImports,

    /// <summary>All but visits that were no import.</summary>
    AllButVisits,
}
