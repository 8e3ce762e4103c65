namespace Ecom.Training.Data;

/// <summary>Checks the rows of a feed while they are read.</summary>
internal interface IDataInspection
{
    /// <summary>Passes on the rows that may be used, and throws if the feed is unfit for training.</summary>
    IAsyncEnumerable<T> InspectAsync<T>(IAsyncEnumerable<T> lines)
        where T : class;
}
