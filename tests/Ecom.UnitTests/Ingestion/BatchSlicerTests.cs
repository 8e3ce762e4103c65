using Ecom.Ingestion.Envelopes;

namespace Ecom.UnitTests.Ingestion;

public sealed class BatchSlicerTests
{
    [Fact]
    public void A_field_with_a_lone_surrogate_in_its_name_is_skipped_like_any_unknown_field()
    {
        var body = """{"\udc00":1,"\ud83d and more":2,"writeKey":"key","batch":[{}]}"""u8.ToArray();

        Assert.Equal("key", BatchSlicer.FindKey(body));
        Assert.Single(BatchSlicer.Slice(body).Events);
    }
}
