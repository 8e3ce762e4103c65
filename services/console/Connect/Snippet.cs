namespace Ecom.Console.Connect;

/// <summary>Code that a shop pastes into its site, and where it goes.</summary>
internal sealed record Snippet(string Title, string Instructions, string Code)
{
    public const string Shopify = "shopify";
    public const string WooCommerce = "woocommerce";
    public const string Website = "website";

    public static Snippet[] Create(string platform, SnippetSettings settings) => platform switch
    {
        Shopify => [CreatePixel(settings), CreateTheme(settings)],
        WooCommerce => [CreatePlugin(settings)],
        _ => [CreateModule(settings)],
    };

    // It subscribes before the script has loaded, so that no event is missed.
    private static Snippet CreatePixel(SnippetSettings settings) => new(
        "Custom pixel",
        "In Shopify, open Settings, then Customer events. Add a custom pixel, paste this code, save and connect it.",
        $$"""
        const ecom = new Promise((resolve) => {
          const settings = { events: "{{settings.Events}}", key: "{{settings.Key}}" };
          const script = document.createElement("script");
          script.src = settings.events + "/ecom-shopify.js";
          script.onload = () => resolve(window.Ecom.createPixel(settings, api));
          document.head.appendChild(script);
        });
        analytics.subscribe("all_standard_events", (event) => ecom.then((send) => send(event)));
        """);

    private static Snippet CreateTheme(SnippetSettings settings) => new(
        "Theme code",
        "In the theme editor, add a Custom Liquid section to the footer and paste this code. It shows recommendations "
        + "on product pages, and adds a visitor's browsing to their profile.",
        $$$"""
        {% if product %}
        <div class="page-width" data-ecom-placement="product" data-product-id="{{ product.handle | escape }}"
             data-count="8" data-title="You may also like"></div>
        {% endif %}
        <script defer src="{{{settings.Events}}}/ecom-shopify.js" onload='window.ecom = Ecom.startTheme({
          events: "{{{settings.Events}}}",
          recommendations: "{{{settings.Recommendations}}}",
          key: "{{{settings.Key}}}"
        }, "{{ routes.cart_update_url }}.js")'></script>
        """);

    private static Snippet CreatePlugin(SnippetSettings settings) => new(
        "PHP snippet",
        "Paste this code into a snippet plugin, or at the end of your child theme's functions.php.",
        $$"""
        function ecom_product_id($product) {
          return $product->get_sku() ?: (string) $product->get_id();
        }

        add_action('wp_footer', function () {
          if (!function_exists('is_product')) return;
          $settings = [
            'events' => '{{settings.Events}}',
            'recommendations' => '{{settings.Recommendations}}',
            'key' => '{{settings.Key}}',
            'askFirst' => false,
          ];
          $page = [
            'cartUrl' => rest_url('wc/store/v1/cart'),
            'product' => is_product()
              ? ['product_id' => ecom_product_id(wc_get_product(get_queried_object_id()))] : null,
            'category' => is_product_category() ? wp_specialchars_decode(get_queried_object()->name) : null,
            'search' => is_search()
              ? ['query' => get_search_query(false), 'results' => $GLOBALS['wp_query']->found_posts] : null,
            'isCheckout' => is_checkout() && !is_wc_endpoint_url(),
          ];
          printf('<script defer src="%s/ecom-woocommerce.js" onload="window.ecom = Ecom.start(...%s)"></script>',
            esc_url($settings['events']), htmlspecialchars(wp_json_encode([$settings, $page]), ENT_QUOTES));
        }, 100);

        add_action('woocommerce_after_single_product', function () {
          if (!is_product()) return;
          printf('<div data-ecom-placement="product" data-product-id="%s" data-count="8" data-title="%s"></div>',
            esc_attr(ecom_product_id(wc_get_product(get_queried_object_id()))), esc_attr('You may also like'));
        });

        function ecom_link_browser($order) {
          if (empty($_COOKIE['ecom_anonymous_id'])) return;
          $order->update_meta_data('ecom_anonymous_id', sanitize_key($_COOKIE['ecom_anonymous_id']));
          $order->save_meta_data();
          wc_setcookie('ecom_ordered', '1');
        }
        add_action('woocommerce_checkout_order_created', 'ecom_link_browser');
        add_action('woocommerce_store_api_checkout_order_processed', 'ecom_link_browser');
        """);

    private static Snippet CreateModule(SnippetSettings settings) => new(
        "Script",
        "Paste this code into every page. On product pages, also use the two lines that are commented out.",
        $$"""
        <script type="module">
          import { Shop } from "{{settings.Events}}/ecom.js";

          const shop = new Shop({
            events: "{{settings.Events}}",
            recommendations: "{{settings.Recommendations}}",
            key: "{{settings.Key}}",
          });
          shop.page();
          // shop.viewed({ product_id: "mug-blue" });
          // shop.carousel("#recommendations", { placement: "product", productId: "mug-blue" }, { title: "See also" });
        </script>
        """);
}
