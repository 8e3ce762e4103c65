namespace Ecom.UnitTests.Import;

/// <summary>Product files say what shoppers can find and order.</summary>
public sealed class HiddenProductTests : IDisposable
{
    private const string Fields = "product_id active listed backorders_allowed requires_shipping";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void Shopify_hides_a_product_by_its_status_its_channels_or_a_metafield()
    {
        var history = _files.Read("Handle,Title,Published,Status,Hide (product.metafields.seo.hidden),Option1 Value,"
            + "Variant SKU,Variant Price,Variant Inventory Policy,Variant Requires Shipping\n" + """
            a,Coat,TRUE,active,,S,a-s,9,continue,TRUE
            b,Gift,TRUE,unlisted,,S,b-s,9,deny,TRUE
            c,Till only,FALSE,active,,S,c-s,9,deny,TRUE
            c,,,,,M,c-m,9,deny,TRUE
            d,Cover,TRUE,active,1,S,d-s,9,deny,FALSE
            """);

        Assert.Equal(
            "a-s True - True True; b-s True False False True; c-m True False False True; c-s True False False True; "
            + "d-s True False False False",
            ShopFiles.Show(ShopFiles.Products(history), Fields));
    }

    [Fact]
    public void WooCommerce_hides_a_product_with_its_variations()
    {
        var history = _files.Read("""
            ID,Type,SKU,Name,Published,Visibility in catalog,Backorders allowed?,Regular price,Parent
            1,simple,a,Kite,1,catalog,notify,9,
            2,"simple, virtual",b,Wrapping,1,hidden,0,9,
            3,variable,c,Staff kite,1,search,0,,
            4,variation,c-m,Staff kite - M,1,visible,0,9,c
            """);

        Assert.Equal(
            "a True - True True; b True False False False; c-m True False False True",
            ShopFiles.Show(ShopFiles.Products(history), Fields));
    }

    [Fact]
    public void A_picture_on_Shopifys_servers_is_scaled_for_a_card()
    {
        var history = _files.Read("""
            Handle,Title,Variant SKU,Variant Price,Image Src
            a,Coat,a,9,https://cdn.shopify.com/s/files/a.jpg?v=1
            b,Hat,b,9,https://pictures.example/b.jpg
            """);

        Assert.Equal(
            "https://cdn.shopify.com/s/files/a.jpg?v=1&width=600; https://pictures.example/b.jpg",
            ShopFiles.Show(ShopFiles.Products(history), "image_url"));
    }
}
